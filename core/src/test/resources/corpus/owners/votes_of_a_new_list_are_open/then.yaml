steps: []
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "n202, epoch 1"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: TRUE Active — active on n202 under epoch 1
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed; spec.nodes is not taken over yet: whether the group has quorum under it is not decided yet, 1 of 3 owners online, 2 needed; missing: n302 (no Lease renewal seen yet), n308 (no Lease renewal seen yet)"
  Active: TRUE InstancesReady — db-0 is ready on n202
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE OwnersPending — spec.nodes is not taken over yet: whether the group has quorum under it is not decided yet, 1 of 3 owners online, 2 needed; missing: n302 (no Lease renewal seen yet), n308 (no Lease renewal seen yet)"
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Change of owners: OwnersPending — spec.nodes is not taken over yet: whether the group has quorum under it is not decided yet, 1 of 3 owners online, 2 needed; missing: n302 (no Lease renewal seen yet), n308 (no Lease renewal seen yet)"
look again: 17s
