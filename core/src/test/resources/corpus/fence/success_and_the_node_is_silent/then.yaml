attempts:
  - ipmi 1 Succeeded
verdict: MethodSucceeded
says: ipmi has fenced the node
