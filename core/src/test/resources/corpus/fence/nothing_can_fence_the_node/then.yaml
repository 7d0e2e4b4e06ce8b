attempts: []
verdict: MethodsExhausted
says: no FencingMethod selects the node; create one
