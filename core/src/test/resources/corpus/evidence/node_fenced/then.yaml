steps:
  - write group record: "Evidence: db-0 on n202 is proven stopped (evidence: NodeFenced)."
    epoch: 1
    owners: "n202, n208, n214"
    claim: released n202 in boot-1 because NodeSilent
    instances:
      - "db-0 on n202, epoch 1, stopped by NodeFenced of fence-n202"
verdict: "YES — The group has 2 of 3 owners online and needs 2. Missing: n202 (no heartbeats)."
active: "nowhere, epoch 1"
resources:
  - "main: db-0 InDoubt"
conditions:
  Ready: "FALSE EvidenceMissing — db-0 may still be running on n202 (no heartbeats). Node n202 was declared down at 2026-11-23T11:59:00Z. Fencing of n202 is in progress (see NodeFence fence-n202). Once the stop is proven, the group starts on n208. No action is needed."
  Quorate: "TRUE Majority — The group has 2 of 3 owners online and needs 2. Missing: n202 (no heartbeats)."
  Active: "FALSE EvidenceMissing — db-0 may still be running on n202 (no heartbeats). Node n202 was declared down at 2026-11-23T11:59:00Z. Fencing of n202 is in progress (see NodeFence fence-n202). Once the stop is proven, the group starts on n208. No action is needed."
  Exclusive: FALSE EvidenceMissing — db-0 may still be running on n202 (no heartbeats).
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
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
  - Repair n202 — kubectl describe node n202
look again: 15s
