steps: []
verdict: "YES — 2 of 3 owners online, 2 needed; missing: n202 (not Ready)"
active: "n202, epoch 1"
resources:
  - "main: db-0 Starting"
conditions:
  Ready: "FALSE OwnersPending — spec.nodes is not taken over yet: the group would have no quorum under it, 0 of 3 owners online, 2 needed; missing: n202 (not Ready), n218 (no such node), n220 (no such node); bring these nodes on line, or correct spec.nodes"
  Quorate: "TRUE Majority — 2 of 3 owners online, 2 needed; missing: n202 (not Ready); spec.nodes is not taken over yet: the group would have no quorum under it, 0 of 3 owners online, 2 needed; missing: n202 (not Ready), n218 (no such node), n220 (no such node); bring these nodes on line, or correct spec.nodes"
  Active: FALSE InstanceNotReady — db-0 on n202 is not ready; n202 is not Ready
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: "TRUE OwnersPending — spec.nodes is not taken over yet: the group would have no quorum under it, 0 of 3 owners online, 2 needed; missing: n202 (not Ready), n218 (no such node), n220 (no such node); bring these nodes on line, or correct spec.nodes"
  ReadyToFailOver: "FALSE OwnersPending — spec.nodes is not taken over yet: the group would have no quorum under it, 0 of 3 owners online, 2 needed; missing: n202 (not Ready), n218 (no such node), n220 (no such node); bring these nodes on line, or correct spec.nodes"
votes:
  n202: "missing, IMPOSSIBLE NotReady — not Ready; boot id boot-1"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Change of owners: OwnersPending — spec.nodes is not taken over yet: the group would have no quorum under it, 0 of 3 owners online, 2 needed; missing: n202 (not Ready), n218 (no such node), n220 (no such node); bring these nodes on line, or correct spec.nodes"
look again: 15s
