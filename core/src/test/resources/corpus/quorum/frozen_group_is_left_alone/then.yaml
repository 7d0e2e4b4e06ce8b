steps: []
verdict: "NO — 1 of 3 owners online, 2 needed; missing: n208 (Lease silent), n214 (Lease silent)"
active: "n202, epoch 1"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: "FALSE VotesMissing — 1 of 3 owners online, 2 needed; missing: n208 (Lease silent), n214 (Lease silent)"
  Quorate: "FALSE VotesMissing — 1 of 3 owners online, 2 needed; missing: n208 (Lease silent), n214 (Lease silent)"
  Active: TRUE InstancesReady — db-0 is ready on n202
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: "FALSE Frozen — onLoss is Freeze: what runs is left alone, nothing is started or moved"
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NotQuorate — 1 of 3 owners online, 2 needed; missing: n208 (Lease silent), n214 (Lease silent)"
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "missing, IMPOSSIBLE NodeSilent — Lease silent; boot id boot-1"
  n214: "missing, IMPOSSIBLE NodeSilent — Lease silent; boot id boot-1"
not done:
  - "Start: Waiting — waits for quorum: 1 of 3 owners online, 2 needed; missing: n208 (Lease silent), n214 (Lease silent)"
look again: 15s
