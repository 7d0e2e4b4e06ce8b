attempts: []
verdict: MethodSucceeded
says: ipmi has fenced the node
