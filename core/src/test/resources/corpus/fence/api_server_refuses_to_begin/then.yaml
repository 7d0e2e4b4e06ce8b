attempts:
  - ipmi 1 Failed — no answer from the BMC
  - ipmi 2 Running — no webhook
verdict: not yet
says: "Fencing the node with ipmi, attempt 2: no webhook"
