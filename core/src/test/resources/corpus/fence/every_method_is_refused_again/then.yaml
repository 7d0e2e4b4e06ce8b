attempts:
  - ipmi 1 Running — no webhook
verdict: "not yet, MethodsRefused"
says: "ipmi, attempt 1: no webhook"
