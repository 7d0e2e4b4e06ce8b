steps: []
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "n202, epoch 1"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: "FALSE OwnersPending — spec.nodes is not taken over yet: the group would have no quorum under it, 1 of 3 owners online, 2 needed; missing: n302 (no such node), n308 (no such node); bring these nodes on line, or correct spec.nodes"
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed; spec.nodes is not taken over yet: the group would have no quorum under it, 1 of 3 owners online, 2 needed; missing: n302 (no such node), n308 (no such node); bring these nodes on line, or correct spec.nodes"
  Active: "FALSE OwnersPending — spec.nodes is not taken over yet: the group would have no quorum under it, 1 of 3 owners online, 2 needed; missing: n302 (no such node), n308 (no such node); bring these nodes on line, or correct spec.nodes"
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: "TRUE OwnersPending — spec.nodes is not taken over yet: the group would have no quorum under it, 1 of 3 owners online, 2 needed; missing: n302 (no such node), n308 (no such node); bring these nodes on line, or correct spec.nodes"
  ReadyToFailOver: "FALSE OwnersPending — spec.nodes is not taken over yet: the group would have no quorum under it, 1 of 3 owners online, 2 needed; missing: n302 (no such node), n308 (no such node); bring these nodes on line, or correct spec.nodes"
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Change of owners: OwnersPending — spec.nodes is not taken over yet: the group would have no quorum under it, 1 of 3 owners online, 2 needed; missing: n302 (no such node), n308 (no such node); bring these nodes on line, or correct spec.nodes"
look again: 15s
