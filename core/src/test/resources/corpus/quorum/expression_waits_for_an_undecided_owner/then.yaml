steps: []
verdict: "OPEN — The group has 2 of 3 owners online (no owner with the label storage=array is online). Missing: n214 (not Ready, within the grace period)."
active: "n202, epoch 1"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: TRUE Active — The group is active on n202 under epoch 1.
  Quorate: "UNKNOWN VotesUndecided — The group has 2 of 3 owners online (no owner with the label storage=array is online). Missing: n214 (not Ready, within the grace period). Nothing is started or stopped until it is clear whether the group has quorum."
  Active: TRUE InstancesReady — db-0 is ready on n202.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE VotesUndecided
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NotQuorate — The group has 2 of 3 owners online (no owner with the label storage=array is online). Missing: n214 (not Ready, within the grace period)."
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "missing, IMPOSSIBLE NotReady — Node n214 is not Ready, but its grace period has not expired yet. Its boot ID is boot-1."
not done:
  - "Start: Waiting — Nothing starts without quorum. The group has 2 of 3 owners online (no owner with the label storage=array is online). Missing: n214 (not Ready, within the grace period)."
advice:
  - Repair n214 — kubectl describe node n214
look again: 15s
