attempts:
  - ipmi 1 Failed — no answer
  - ipmi 2 Failed — no answer from the BMC
  - pdu 1 Failed — no such outlet
verdict: MethodsExhausted
says: "Every FencingMethod that selects the node has failed: ipmi (no answer from the BMC), pdu (no such outlet)."
