steps: []
verdict: "YES — 2 of 3 owners online, 2 needed; missing: n208 (Lease silent)"
active: "n208, epoch 1"
resources:
  - "main: db-0 InDoubt"
conditions:
  Ready: "FALSE FenceNeeded — db-0 may still run on n208 (Lease silent). Switch n208 off, make sure that it is off, then: kubectl taint node n208 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute, or: kubectl quorate confirm-stopped n208 --boot-id boot-1"
  Quorate: "TRUE Majority — 2 of 3 owners online, 2 needed; missing: n208 (Lease silent)"
  Active: UNKNOWN NodeSilent — n208 sends no heartbeats
  Exclusive: FALSE EvidenceMissing — db-0 may still run on n208 (Lease silent).
  Suspended: FALSE Quorate
  Stalled: "TRUE FenceNeeded — db-0 may still run on n208 (Lease silent). Switch n208 off, make sure that it is off, then: kubectl taint node n208 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute, or: kubectl quorate confirm-stopped n208 --boot-id boot-1"
  ReadyToFailOver: FALSE NoMargin — the loss of n210 or n212 would cost the quorum
votes:
  n208: "missing, IMPOSSIBLE NodeSilent — Lease silent; boot id boot-1"
  n210: "counted, READY Eligible"
  n212: "counted, READY Eligible"
in doubt:
  - "db-0 on n208, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Failover from n208: EvidenceMissing — Switch n208 off, make sure that it is off, then: kubectl taint node n208 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute, or: kubectl quorate confirm-stopped n208 --boot-id boot-1"
look again: 15s
