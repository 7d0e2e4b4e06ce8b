attempts:
  - mdr 1 Succeeded
verdict: MethodSucceeded
says: FencingMethod mdr has fenced the node.
