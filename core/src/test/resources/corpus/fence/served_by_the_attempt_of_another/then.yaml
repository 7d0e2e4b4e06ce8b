attempts: []
verdict: MethodSucceeded
says: FencingMethod ipmi has fenced the node.
