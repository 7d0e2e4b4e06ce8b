steps:
  - write group record: "Deletion: db-a on n202 is deleted, and not proven stopped yet"
    epoch: 4
    owners: "n202, n208, n214"
    claim: none
    instances:
      - "db-a on n202, epoch 3, stopping in boot-1"
      - "db-b on n208, epoch 4, admitted"
verdict: "YES — 2 of 3 owners online, 2 needed; missing: n202 (Lease silent)"
active: "nowhere, epoch 4"
resources:
  - "main: db-a InDoubt"
conditions:
  Ready: "FALSE FenceNeeded — db-a may still run on n202 (Lease silent), db-b may still run on n208 (online). Switch n202 off, make sure that it is off, then: kubectl taint node n202 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute, or: kubectl quorate confirm-stopped n202 --boot-id boot-1"
  Quorate: "TRUE Majority — 2 of 3 owners online, 2 needed; missing: n202 (Lease silent); spec.nodes is not taken over yet: the group would have no quorum under it, 0 of 3 owners online, 2 needed; missing: n302 (no such node), n308 (no such node), n314 (no such node); bring these nodes on line, or correct spec.nodes"
  Active: "FALSE EvidenceMissing — db-a may still run on n202 (Lease silent), db-b may still run on n208 (online)."
  Exclusive: "FALSE EvidenceMissing — db-a may still run on n202 (Lease silent), db-b may still run on n208 (online)."
  Suspended: FALSE Quorate
  Stalled: "TRUE FenceNeeded — db-a may still run on n202 (Lease silent), db-b may still run on n208 (online). Switch n202 off, make sure that it is off, then: kubectl taint node n202 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute, or: kubectl quorate confirm-stopped n202 --boot-id boot-1"
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "missing, IMPOSSIBLE NodeSilent — Lease silent; boot id boot-1"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-a on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
  - "db-b on n208, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Change of owners: OwnersPending — spec.nodes is not taken over yet: the group would have no quorum under it, 0 of 3 owners online, 2 needed; missing: n302 (no such node), n308 (no such node), n314 (no such node); bring these nodes on line, or correct spec.nodes"
  - "Start on n202: NodeSilent — Lease silent; boot id boot-1"
look again: 15s
