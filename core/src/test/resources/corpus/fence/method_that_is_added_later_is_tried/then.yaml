attempts:
  - old 1 Failed
  - ipmi 1 Failed
  - ipmi 2 Failed
  - pdu 1 Running
verdict: not yet
says: "Fencing the node with pdu, attempt 1."
