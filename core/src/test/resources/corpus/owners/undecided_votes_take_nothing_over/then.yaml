steps: []
verdict: "OPEN — 0 of 3 owners online, 2 needed; missing: n202 (no Lease renewal seen yet), n208 (no Lease renewal seen yet), n214 (no Lease renewal seen yet)"
active: "n202, epoch 1"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: TRUE Active — active on n202 under epoch 1
  Quorate: "UNKNOWN OperatorBlind — 0 of 3 owners online, 2 needed; missing: n202 (no Lease renewal seen yet), n208 (no Lease renewal seen yet), n214 (no Lease renewal seen yet); nothing is started or stopped until that is decided"
  Active: TRUE InstancesReady — db-0 is ready on n202
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE OperatorBlind
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE OwnersPending — spec.nodes is not taken over yet: the group would have no quorum under it, 0 of 3 owners online, 2 needed; missing: n202 (no Lease renewal seen yet), n302 (no such node), n308 (no such node); bring these nodes on line, or correct spec.nodes"
votes:
  n202: "missing, IMPOSSIBLE Unproven — no Lease renewal seen yet; boot id boot-1"
  n208: "missing, IMPOSSIBLE Unproven — no Lease renewal seen yet; boot id boot-1"
  n214: "missing, IMPOSSIBLE Unproven — no Lease renewal seen yet; boot id boot-1"
not done:
  - "Change of owners: OwnersPending — spec.nodes is not taken over yet: the group would have no quorum under it, 0 of 3 owners online, 2 needed; missing: n202 (no Lease renewal seen yet), n302 (no such node), n308 (no such node); bring these nodes on line, or correct spec.nodes"
look again: 17s
