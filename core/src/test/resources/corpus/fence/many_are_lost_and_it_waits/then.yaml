attempts: []
verdict: not yet
says: "Fencing is rate limited: at most 3 of the 10 nodes of zone a may be fenced per minute. This fence waits for its turn."
