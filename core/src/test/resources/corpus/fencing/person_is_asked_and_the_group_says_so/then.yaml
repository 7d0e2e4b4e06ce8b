steps: []
verdict: "YES — The group has 2 of 3 owners online and needs 2. Missing: n202 (no heartbeats)."
active: "nowhere, epoch 1"
resources:
  - "main: db-0 InDoubt"
conditions:
  Ready: "FALSE FenceNeeded — db-0 may still be running on n202 (no heartbeats). Node n202 was declared down at 2026-11-23T11:59:00Z. The state of NodeFence fence-n202 is running. Once the stop is proven, the group starts on n208."
  Quorate: "TRUE Majority — The group has 2 of 3 owners online and needs 2. Missing: n202 (no heartbeats)."
  Active: "FALSE EvidenceMissing — db-0 may still be running on n202 (no heartbeats). Node n202 was declared down at 2026-11-23T11:59:00Z. Once the stop is proven, the group starts on n208."
  Exclusive: FALSE EvidenceMissing — db-0 may still be running on n202 (no heartbeats).
  Suspended: FALSE Quorate
  Stalled: "TRUE FenceNeeded — db-0 may still be running on n202 (no heartbeats). Node n202 was declared down at 2026-11-23T11:59:00Z. The state of NodeFence fence-n202 is running. Once the stop is proven, the group starts on n208."
  ReadyToFailOver: FALSE NotActive — The group starts next on n208.
votes:
  n202: "missing, IMPOSSIBLE NodeSilent — Node n202 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-0 on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start: EvidenceMissing — There is no proof yet that db-0 on n202 stopped."
  - "Start on n202: NodeSilent — Node n202 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
advice:
  - Only after you have verified that n202 is powered off — kubectl quorate confirm-stopped n202 --boot-id boot-1
  - Repair n202 — kubectl describe node n202
look again: 15s
