attempts:
  - pdu 1 Succeeded
verdict: MethodSucceeded
says: FencingMethod pdu has fenced the node.
