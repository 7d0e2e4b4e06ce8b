attempts:
  - gone 1 TimedOut — no answer in time
  - ipmi 1 Running
verdict: not yet
says: "ipmi, attempt 1"
