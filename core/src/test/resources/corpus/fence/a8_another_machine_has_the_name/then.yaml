attempts: []
verdict: NodeReturned
says: A different machine now has the node's name. Make sure that the machine with the system UUID in this NodeFence is powered off.
