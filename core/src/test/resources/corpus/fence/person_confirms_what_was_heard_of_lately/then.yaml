attempts: []
verdict: not yet
says: waits until the node is silent; it has sent heartbeats lately
