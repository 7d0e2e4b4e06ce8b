attempts: []
verdict: not yet
says: "waits: 3 of the 10 nodes of zone a may be fenced within a minute"
