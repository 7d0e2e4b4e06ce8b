steps: []
verdict: "YES — 2 of 3 owners online, 2 needed; missing: n202 (Lease silent)"
active: "n214, epoch 2"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: TRUE Active — active on n214 under epoch 2
  Quorate: "TRUE Majority — 2 of 3 owners online, 2 needed; missing: n202 (Lease silent)"
  Active: TRUE InstancesReady — db-0 is ready on n214
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NoMargin — the loss of n208 or n214 would cost the quorum
votes:
  n202: "missing, IMPOSSIBLE NodeSilent — Lease silent; boot id boot-1"
  n208: "counted, READY Eligible"
  n214: "counted, ACTIVE Claimed"
not done:
  - "Start on n202: NodeSilent — Lease silent; boot id boot-1"
look again: on the next event
