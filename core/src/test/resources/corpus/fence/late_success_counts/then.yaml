attempts:
  - pdu 1 Succeeded
verdict: MethodSucceeded
says: pdu has fenced the node
