attempts: []
verdict: NodeReturned
says: "No fence is needed: the node is in a different boot than the one to be fenced, and its kubelet reports which pods have stopped."
