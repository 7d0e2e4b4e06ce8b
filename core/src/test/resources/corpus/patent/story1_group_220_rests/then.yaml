steps: []
verdict: "YES — 2 of 3 owners online, 2 needed; missing: n208 (Lease silent)"
active: "n202, epoch 1"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: TRUE Active — active on n202 under epoch 1
  Quorate: "TRUE Majority — 2 of 3 owners online, 2 needed; missing: n208 (Lease silent)"
  Active: TRUE InstancesReady — db-0 is ready on n202
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NoMargin — the loss of n202 or n214 would cost the quorum
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "missing, IMPOSSIBLE NodeSilent — Lease silent; boot id boot-1"
  n214: "counted, READY Eligible"
look again: on the next event
