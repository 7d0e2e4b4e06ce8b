attempts:
  - ipmi 2 Failed
  - pdu 1 Failed
  - ipmi 3 Running
verdict: "not yet, MethodsRefused"
says: "Fencing the node with ipmi, attempt 3."
