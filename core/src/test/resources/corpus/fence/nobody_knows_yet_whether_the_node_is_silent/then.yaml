attempts: []
verdict: not yet
says: Fencing waits until it is clear whether the node still sends heartbeats.
