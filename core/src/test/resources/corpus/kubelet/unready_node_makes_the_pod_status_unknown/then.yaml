steps: []
verdict: "YES — The group has 2 of 3 owners online and needs 2. Missing: n202 (not Ready, within the grace period)."
active: "n202, epoch 1"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: "FALSE NodeNotReady — Node n202 is not Ready, but its grace period has not expired yet. The status of db-0 may be out of date."
  Quorate: "TRUE Majority — The group has 2 of 3 owners online and needs 2. Missing: n202 (not Ready, within the grace period)."
  Active: "UNKNOWN NodeNotReady — Node n202 is not Ready, but its grace period has not expired yet. The status of db-0 may be out of date."
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NoMargin — The group would lose quorum if n208 or n214 failed.
votes:
  n202: "missing, IMPOSSIBLE NotReady — Node n202 is not Ready, but its grace period has not expired yet. Its boot ID is boot-1."
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
advice:
  - Repair n202 — kubectl describe node n202
look again: 15s
