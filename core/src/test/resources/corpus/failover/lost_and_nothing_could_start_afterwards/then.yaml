steps: []
verdict: "YES — The group has 2 of 3 owners online and needs 2. Missing: n202 (no heartbeats)."
active: "n202, epoch 1"
resources:
  - "main: db-0 InDoubt"
conditions:
  Ready: FALSE InvalidWorkload — StatefulSet db has 2 replicas. set 1
  Quorate: "TRUE Majority — The group has 2 of 3 owners online and needs 2. Missing: n202 (no heartbeats)."
  Active: UNKNOWN NodeSilent — Node n202 sends no heartbeats (Lease renewals). Node n202 was declared down at 2026-11-23T11:59:00Z. StatefulSet db has 2 replicas. set 1
  Exclusive: FALSE EvidenceMissing — db-0 may still be running on n202 (no heartbeats).
  Suspended: FALSE Quorate
  Stalled: TRUE InvalidWorkload — StatefulSet db has 2 replicas. set 1
  ReadyToFailOver: FALSE NoMargin — The group would lose quorum if n208 or n214 failed.
votes:
  n202: "missing, IMPOSSIBLE NodeSilent — Node n202 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-0 on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start: InvalidWorkload — StatefulSet db has 2 replicas. set 1"
  - "Failover from n202: InvalidWorkload — StatefulSet db has 2 replicas. set 1"
advice:
  - "Make the change that the message asks for, at its source if Helm or GitOps manages it — kubectl -n shop get statefulsets,deployments,jobs,pods"
  - Repair n202 — kubectl describe node n202
look again: 15s
