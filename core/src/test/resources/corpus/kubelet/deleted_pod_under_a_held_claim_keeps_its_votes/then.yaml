steps: []
verdict: "YES — The group has 2 of 3 owners online and needs 2. Missing: n202 (no heartbeats)."
active: "n202, epoch 1"
resources:
  - "main: db-0 InDoubt"
conditions:
  Ready: FALSE NodeSilent — Node n202 sends no heartbeats (Lease renewals). Node n202 was declared down at 2026-11-23T11:59:00Z. The instance keeps running until heartbeats of the other owners show that only n202 has failed. No action is needed.
  Quorate: "TRUE Majority — The group has 2 of 3 owners online and needs 2. Missing: n202 (no heartbeats)."
  Active: UNKNOWN NodeSilent — Node n202 sends no heartbeats (Lease renewals). Node n202 was declared down at 2026-11-23T11:59:00Z. The instance keeps running until heartbeats of the other owners show that only n202 has failed. No action is needed.
  Exclusive: FALSE EvidenceMissing — db-0 may still be running on n202 (no heartbeats).
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NoMargin — The group would lose quorum if n208 or n214 failed.
votes:
  n202: "missing, IMPOSSIBLE NodeSilent — Node n202 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-0 on n202, settled by StopProof, NodeFenced, OutOfService, Attested, SelfFenced"
not done:
  - "Failover from n202: Settling — The instance keeps running until heartbeats of the other owners show that only n202 has failed. No action is needed."
advice:
  - Repair n202 — kubectl describe node n202
look again: 1s
