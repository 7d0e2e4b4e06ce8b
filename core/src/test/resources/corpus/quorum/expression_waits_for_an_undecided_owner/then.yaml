steps: []
verdict: "OPEN — 2 of 3 owners online: no owner with the label storage=array is online; missing: n214 (not Ready, for less than the grace period)"
active: "n202, epoch 1"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: TRUE Active — active on n202 under epoch 1
  Quorate: "UNKNOWN VotesUndecided — 2 of 3 owners online: no owner with the label storage=array is online; missing: n214 (not Ready, for less than the grace period); nothing is started or stopped until that is decided"
  Active: TRUE InstancesReady — db-0 is ready on n202
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE VotesUndecided
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NotQuorate — 2 of 3 owners online: no owner with the label storage=array is online; missing: n214 (not Ready, for less than the grace period)"
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "missing, IMPOSSIBLE NotReady — not Ready, for less than the grace period; boot id boot-1"
not done:
  - "Start: Waiting — waits for quorum: 2 of 3 owners online: no owner with the label storage=array is online; missing: n214 (not Ready, for less than the grace period)"
look again: 15s
