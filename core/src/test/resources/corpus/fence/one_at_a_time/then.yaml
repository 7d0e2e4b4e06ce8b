attempts: []
verdict: not yet
says: Fencing waits for the result of NodeFence n1.1a2b3c4d.
