steps:
  - write group record: "Evidence: db-a on n202 has stopped (NodeFenced)"
    epoch: 3
    owners: "n202, n208, n214, n220, n226"
    claim: released n208 in boot-1 because NodeSilent
    instances:
      - "db-a on n202, epoch 1, stopped by NodeFenced of fence-n202"
      - "db-b on n202, epoch 2, stopping in boot-1"
      - "db-c on n208, epoch 3, stopping in boot-1"
verdict: "YES — 3 of 5 owners online, 3 needed; missing: n202 (Lease silent), n208 (Lease silent)"
active: "nowhere, epoch 3"
resources:
  - "main: db-a InDoubt"
conditions:
  Ready: "FALSE FenceNeeded — db-a may still run on n202 (Lease silent), db-b may still run on n202 (Lease silent), db-c may still run on n208 (Lease silent). Switch n208 off, make sure that it is off, then: kubectl taint node n208 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute, or: kubectl quorate confirm-stopped n208 --boot-id boot-1"
  Quorate: "TRUE Majority — 3 of 5 owners online, 3 needed; missing: n202 (Lease silent), n208 (Lease silent)"
  Active: "FALSE EvidenceMissing — db-a may still run on n202 (Lease silent), db-b may still run on n202 (Lease silent), db-c may still run on n208 (Lease silent)."
  Exclusive: "FALSE EvidenceMissing — db-a may still run on n202 (Lease silent), db-b may still run on n202 (Lease silent), db-c may still run on n208 (Lease silent)."
  Suspended: FALSE Quorate
  Stalled: "TRUE FenceNeeded — db-a may still run on n202 (Lease silent), db-b may still run on n202 (Lease silent), db-c may still run on n208 (Lease silent). Switch n208 off, make sure that it is off, then: kubectl taint node n208 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute, or: kubectl quorate confirm-stopped n208 --boot-id boot-1"
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "missing, IMPOSSIBLE NodeSilent — Lease silent; boot id boot-1"
  n208: "missing, IMPOSSIBLE NodeSilent — Lease silent; boot id boot-1"
  n214: "counted, READY Eligible"
  n220: "counted, READY Eligible"
  n226: "counted, READY Eligible"
in doubt:
  - "db-a on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
  - "db-b on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
  - "db-c on n208, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start: EvidenceMissing — db-a on n202, db-b on n202, db-c on n208 is not proven stopped"
  - "Start on n202: NodeSilent — Lease silent; boot id boot-1"
  - "Start on n208: NodeSilent — Lease silent; boot id boot-1"
look again: 15s
