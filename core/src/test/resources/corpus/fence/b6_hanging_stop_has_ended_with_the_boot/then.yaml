attempts: []
verdict: NodeReturned
says: the node is in another boot than the one asked about; its kubelet proves what stops
