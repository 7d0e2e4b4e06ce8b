attempts:
  - ipmi 1 Running
verdict: not yet
says: "Fencing the node with ipmi, attempt 1."
