attempts: []
verdict: NodeReturned
says: "No fence is needed: the node sends heartbeats, and its kubelet reports which pods have stopped."
