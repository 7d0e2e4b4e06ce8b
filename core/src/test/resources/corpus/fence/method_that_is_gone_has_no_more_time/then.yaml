attempts:
  - gone 1 TimedOut — The attempt timed out.
  - ipmi 1 Running
verdict: not yet
says: "Fencing the node with ipmi, attempt 1."
