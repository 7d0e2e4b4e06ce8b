attempts: []
verdict: NodeReturned
says: another machine has the node's name; make sure that the one with the system uuid of this fence is off
