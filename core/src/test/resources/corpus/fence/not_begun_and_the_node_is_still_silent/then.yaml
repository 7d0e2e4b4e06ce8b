attempts:
  - ipmi 1 Running
verdict: not yet
says: "ipmi, attempt 1"
