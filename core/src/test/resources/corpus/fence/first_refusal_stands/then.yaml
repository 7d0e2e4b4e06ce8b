attempts:
  - ipmi 1 Running — no webhook
verdict: not yet
says: "ipmi, attempt 1: no webhook"
