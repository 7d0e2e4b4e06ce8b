steps: []
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "n202, epoch 1"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: TRUE Active — active on n202 under epoch 1
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: TRUE InstancesReady — db-0 is ready on n202
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NoSuccessor — if n202 were lost, nobody could follow: n208 (Lease silent, for less than the grace period; boot id boot-1), n214 (Lease silent, for less than the grace period; boot id boot-1)"
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, IMPOSSIBLE NodeSilent — Lease silent, for less than the grace period; boot id boot-1"
  n214: "counted, IMPOSSIBLE NodeSilent — Lease silent, for less than the grace period; boot id boot-1"
look again: 35s
