attempts: []
verdict: NodeReturned
says: no group waits for it any more
