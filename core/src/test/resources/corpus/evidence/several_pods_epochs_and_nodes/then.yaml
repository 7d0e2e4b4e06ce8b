steps:
  - write group record: "Evidence: db-a on n202 is proven stopped (evidence: NodeFenced)."
    epoch: 3
    owners: "n202, n208, n214, n220, n226"
    claim: released n208 in boot-1 because NodeSilent
    instances:
      - "db-a on n202, epoch 1, stopped by NodeFenced of fence-n202"
      - "db-b on n202, epoch 2, stopping in boot-1"
      - "db-c on n208, epoch 3, stopping in boot-1"
verdict: "YES — The group has 3 of 5 owners online and needs 3. Missing: n202 (no heartbeats), n208 (no heartbeats)."
active: "nowhere, epoch 3"
resources:
  - "main: db-a InDoubt"
conditions:
  Ready: "FALSE FenceNeeded — db-a may still be running on n202 (no heartbeats). db-b may still be running on n202 (no heartbeats). db-c may still be running on n208 (no heartbeats). Node n202 was declared down at 2026-11-23T11:59:00Z. Node n208 was declared down at 2026-11-23T11:59:00Z. Power off n208. Make sure that the machine is off, then run `kubectl quorate confirm-stopped n208 --boot-id boot-1` or `kubectl taint node n208 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute`. Once the stop is proven, the group starts on n214."
  Quorate: "TRUE Majority — The group has 3 of 5 owners online and needs 3. Missing: n202 (no heartbeats), n208 (no heartbeats)."
  Active: "FALSE EvidenceMissing — db-a may still be running on n202 (no heartbeats). db-b may still be running on n202 (no heartbeats). db-c may still be running on n208 (no heartbeats). Node n202 was declared down at 2026-11-23T11:59:00Z. Node n208 was declared down at 2026-11-23T11:59:00Z. Once the stop is proven, the group starts on n214."
  Exclusive: FALSE EvidenceMissing — db-a may still be running on n202 (no heartbeats). db-b may still be running on n202 (no heartbeats). db-c may still be running on n208 (no heartbeats).
  Suspended: FALSE Quorate
  Stalled: "TRUE FenceNeeded — db-a may still be running on n202 (no heartbeats). db-b may still be running on n202 (no heartbeats). db-c may still be running on n208 (no heartbeats). Node n202 was declared down at 2026-11-23T11:59:00Z. Node n208 was declared down at 2026-11-23T11:59:00Z. Power off n208. Make sure that the machine is off, then run `kubectl quorate confirm-stopped n208 --boot-id boot-1` or `kubectl taint node n208 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute`. Once the stop is proven, the group starts on n214."
  ReadyToFailOver: FALSE NotActive — The group starts next on n214.
votes:
  n202: "missing, IMPOSSIBLE NodeSilent — Node n202 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
  n208: "missing, IMPOSSIBLE NodeSilent — Node n208 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
  n214: "counted, READY Eligible"
  n220: "counted, READY Eligible"
  n226: "counted, READY Eligible"
in doubt:
  - "db-a on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
  - "db-b on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
  - "db-c on n208, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start: EvidenceMissing — There is no proof yet that db-a on n202, db-b on n202, db-c on n208 stopped."
  - "Start on n202: NodeSilent — Node n202 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
  - "Start on n208: NodeSilent — Node n208 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
advice:
  - Only after you have verified that n208 is powered off — kubectl quorate confirm-stopped n208 --boot-id boot-1
  - Repair n202 — kubectl describe node n202
  - Repair n208 — kubectl describe node n208
look again: 15s
