attempts: []
verdict: not yet
says: waits until n1.1a2b3c4d is decided
