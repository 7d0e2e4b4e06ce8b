attempts: []
verdict: NodeReturned
says: the node sends heartbeats; its kubelet proves what stops
