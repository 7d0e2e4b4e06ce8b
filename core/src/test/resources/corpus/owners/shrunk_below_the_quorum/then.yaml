steps: []
verdict: "YES — 2 of 3 owners online, 2 needed; missing: n214 (Lease silent)"
active: "n202, epoch 1"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: TRUE Active — active on n202 under epoch 1
  Quorate: "TRUE Majority — 2 of 3 owners online, 2 needed; missing: n214 (Lease silent); spec.nodes is not taken over yet: the group would have no quorum under it, 1 of 2 owners online, 2 needed; missing: n214 (Lease silent); bring these nodes on line, or correct spec.nodes"
  Active: TRUE InstancesReady — db-0 is ready on n202
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE OwnersPending — spec.nodes is not taken over yet: the group would have no quorum under it, 1 of 2 owners online, 2 needed; missing: n214 (Lease silent); bring these nodes on line, or correct spec.nodes"
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "missing, IMPOSSIBLE NodeSilent — Lease silent; boot id boot-1"
not done:
  - "Change of owners: OwnersPending — spec.nodes is not taken over yet: the group would have no quorum under it, 1 of 2 owners online, 2 needed; missing: n214 (Lease silent); bring these nodes on line, or correct spec.nodes"
look again: on the next event
