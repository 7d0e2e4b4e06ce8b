steps: []
verdict: "YES — 2 of 3 owners online, 2 needed; missing: n202 (Lease silent)"
active: "nowhere, epoch 1"
resources:
  - "main: db-0 InDoubt"
conditions:
  Ready: "FALSE FenceNeeded — db-0 may still run on n202 (Lease silent). Its object is gone without proof (finalizer removed?). Switch n202 off, make sure that it is off, then: kubectl taint node n202 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute, or: kubectl quorate confirm-stopped n202 --boot-id boot-1"
  Quorate: "TRUE Majority — 2 of 3 owners online, 2 needed; missing: n202 (Lease silent)"
  Active: FALSE Deleting — the group is being deleted; what runs keeps running without it
  Exclusive: FALSE EvidenceMissing — db-0 may still run on n202 (Lease silent).
  Suspended: FALSE Deleting — the group is being deleted; what runs keeps running without it
  Stalled: "TRUE FenceNeeded — db-0 may still run on n202 (Lease silent). Its object is gone without proof (finalizer removed?). Switch n202 off, make sure that it is off, then: kubectl taint node n202 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute, or: kubectl quorate confirm-stopped n202 --boot-id boot-1"
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "missing, IMPOSSIBLE NodeSilent — Lease silent; boot id boot-1"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-0 on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start: Deleting — the group is being deleted"
  - "Start on n202: NodeSilent — Lease silent; boot id boot-1"
look again: 15s
