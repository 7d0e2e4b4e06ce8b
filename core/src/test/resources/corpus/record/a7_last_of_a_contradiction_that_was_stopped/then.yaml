steps:
  - write group record: "Rebuilt: all that may run is of one claim"
    epoch: 4
    owners: "n202, n208, n214"
    claim: released n202 in boot-1 because Stopped
    instances:
      - "db-a on n202, epoch 3, admitted"
    history:
      - 4 Rebuild to n202 because Rebuilt
verdict: "YES — 2 of 3 owners online, 2 needed; missing: n202 (Lease silent)"
active: "nowhere, epoch 4"
resources:
  - "main: db-a InDoubt"
conditions:
  Ready: "FALSE FenceNeeded — db-a may still run on n202 (Lease silent). Switch n202 off, make sure that it is off, then: kubectl taint node n202 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute, or: kubectl quorate confirm-stopped n202 --boot-id boot-1"
  Quorate: "TRUE Majority — 2 of 3 owners online, 2 needed; missing: n202 (Lease silent)"
  Active: FALSE EvidenceMissing — db-a may still run on n202 (Lease silent).
  Exclusive: FALSE EvidenceMissing — db-a may still run on n202 (Lease silent).
  Suspended: FALSE Quorate
  Stalled: "TRUE FenceNeeded — db-a may still run on n202 (Lease silent). Switch n202 off, make sure that it is off, then: kubectl taint node n202 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute, or: kubectl quorate confirm-stopped n202 --boot-id boot-1"
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "missing, IMPOSSIBLE NodeSilent — Lease silent; boot id boot-1"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-a on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start: Stopped — spec.run is Stopped; not proven stopped yet: db-a"
  - "Start on n202: NodeSilent — Lease silent; boot id boot-1"
look again: on the next event
