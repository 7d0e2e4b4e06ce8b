attempts: []
verdict: not yet
says: waits until it shows whether the node is silent
