attempts:
  - ipmi 1 Failed
  - ipmi 2 Failed
  - pdu 1 Running
verdict: "not yet, MethodsRefused"
says: "Fencing the node with pdu, attempt 1."
