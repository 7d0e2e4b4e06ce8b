steps: []
verdict: "YES — 2 of 3 owners online, 2 needed; missing: n202 (Lease silent)"
active: "n202, epoch 1"
resources:
  - "main: db-0 InDoubt"
conditions:
  Ready: "FALSE OwnersPending — spec.nodes is not taken over yet: the group would have no quorum under it, 0 of 3 owners online, 2 needed; missing: n202 (Lease silent), n302 (no such node), n308 (no such node); bring these nodes on line, or correct spec.nodes"
  Quorate: "TRUE Majority — 2 of 3 owners online, 2 needed; missing: n202 (Lease silent); spec.nodes is not taken over yet: the group would have no quorum under it, 0 of 3 owners online, 2 needed; missing: n202 (Lease silent), n302 (no such node), n308 (no such node); bring these nodes on line, or correct spec.nodes"
  Active: UNKNOWN NodeSilent — n202 sends no heartbeats
  Exclusive: FALSE EvidenceMissing — db-0 may still run on n202 (Lease silent).
  Suspended: FALSE Quorate
  Stalled: "TRUE OwnersPending — spec.nodes is not taken over yet: the group would have no quorum under it, 0 of 3 owners online, 2 needed; missing: n202 (Lease silent), n302 (no such node), n308 (no such node); bring these nodes on line, or correct spec.nodes"
  ReadyToFailOver: "FALSE OwnersPending — spec.nodes is not taken over yet: the group would have no quorum under it, 0 of 3 owners online, 2 needed; missing: n202 (Lease silent), n302 (no such node), n308 (no such node); bring these nodes on line, or correct spec.nodes"
votes:
  n202: "missing, IMPOSSIBLE NodeSilent — Lease silent; boot id boot-1"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-0 on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Change of owners: OwnersPending — spec.nodes is not taken over yet: the group would have no quorum under it, 0 of 3 owners online, 2 needed; missing: n202 (Lease silent), n302 (no such node), n308 (no such node); bring these nodes on line, or correct spec.nodes"
look again: 15s
