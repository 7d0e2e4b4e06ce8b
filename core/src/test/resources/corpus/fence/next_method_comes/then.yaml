attempts:
  - ipmi 1 Failed — no answer from the BMC
  - ipmi 2 Failed — no answer from the BMC
  - pdu 1 Running
verdict: not yet
says: "Fencing the node with pdu, attempt 1."
