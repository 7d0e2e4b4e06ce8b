attempts:
  - mdr 1 Succeeded
verdict: MethodSucceeded
says: mdr has fenced the node
