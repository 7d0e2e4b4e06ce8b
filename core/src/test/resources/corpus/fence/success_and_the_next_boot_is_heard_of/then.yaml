attempts:
  - ipmi 1 Succeeded
verdict: MethodSucceeded
says: FencingMethod ipmi has fenced the node.
