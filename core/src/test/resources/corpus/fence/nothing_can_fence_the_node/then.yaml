attempts: []
verdict: MethodsExhausted
says: No FencingMethod selects the node. Create one.
