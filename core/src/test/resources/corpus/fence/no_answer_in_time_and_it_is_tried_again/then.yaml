attempts:
  - "ipmi 1 TimedOut — no answer in time: waits for the BMC"
  - ipmi 2 Running
verdict: not yet
says: "ipmi, attempt 2"
