attempts:
  - ipmi 1 Running — no webhook
verdict: not yet
says: "Fencing the node with ipmi, attempt 1: no webhook"
