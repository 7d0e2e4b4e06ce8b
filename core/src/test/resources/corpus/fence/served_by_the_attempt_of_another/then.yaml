attempts: []
verdict: MethodSucceeded
says: "FencingMethod ipmi has fenced the node. The attempt is listed in another NodeFence of this node, and served both."
