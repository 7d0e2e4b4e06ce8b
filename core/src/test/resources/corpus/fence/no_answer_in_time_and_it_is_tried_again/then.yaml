attempts:
  - ipmi 1 TimedOut — The attempt timed out (waits for the BMC).
  - ipmi 2 Running
verdict: not yet
says: "Fencing the node with ipmi, attempt 2."
