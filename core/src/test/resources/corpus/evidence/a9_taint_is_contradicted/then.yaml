steps: []
verdict: "YES — The group has 2 of 3 owners online and needs 2. Missing: n202 (no heartbeats)."
active: "n202, epoch 1"
resources:
  - "main: db-0 InDoubt"
conditions:
  Ready: "FALSE FenceNeeded — db-0 may still be running on n202 (no heartbeats). Node n202 was declared down at 2026-11-23T11:59:00Z. The out-of-service taint is ignored because n202 renewed its Lease while it was tainted. Power off the machine, remove the taint, and set it again. Once the stop is proven, the group starts on n208."
  Quorate: "TRUE Majority — The group has 2 of 3 owners online and needs 2. Missing: n202 (no heartbeats)."
  Active: UNKNOWN NodeSilent — Node n202 sends no heartbeats (Lease renewals). Node n202 was declared down at 2026-11-23T11:59:00Z.
  Exclusive: FALSE EvidenceMissing — db-0 may still be running on n202 (no heartbeats).
  Suspended: FALSE Quorate
  Stalled: "TRUE FenceNeeded — db-0 may still be running on n202 (no heartbeats). Node n202 was declared down at 2026-11-23T11:59:00Z. The out-of-service taint is ignored because n202 renewed its Lease while it was tainted. Power off the machine, remove the taint, and set it again. Once the stop is proven, the group starts on n208."
  ReadyToFailOver: FALSE NoMargin — The group would lose quorum if n208 or n214 failed.
votes:
  n202: "missing, IMPOSSIBLE NodeSilent — Node n202 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-0 on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Failover from n202: EvidenceMissing — The out-of-service taint is ignored because n202 renewed its Lease while it was tainted. Power off the machine, remove the taint, and set it again."
advice:
  - "Power off n202 and remove the taint, so that you can set it again — kubectl taint node n202 node.kubernetes.io/out-of-service-"
  - Repair n202 — kubectl describe node n202
look again: 15s
