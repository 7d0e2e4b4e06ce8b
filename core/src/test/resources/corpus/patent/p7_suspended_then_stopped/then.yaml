steps:
  - delete db-0: "QuorumLost: the group has released its claim on n202"
verdict: "NO — The group has 1 of 3 owners online and needs 2. Missing: n208 (no heartbeats), n214 (no heartbeats)."
active: "nowhere, epoch 1"
resources:
  - "main: db-0 Stopping"
conditions:
  Ready: "FALSE VotesMissing — The group has 1 of 3 owners online and needs 2. Missing: n208 (no heartbeats), n214 (no heartbeats)."
  Quorate: "FALSE VotesMissing — The group has 1 of 3 owners online and needs 2. Missing: n208 (no heartbeats), n214 (no heartbeats)."
  Active: "FALSE Suspended — Quorum is lost. The group has 1 of 3 owners online and needs 2. Missing: n208 (no heartbeats), n214 (no heartbeats)."
  Exclusive: FALSE EvidenceMissing — db-0 may still be running on n202 (online).
  Suspended: "FALSE StopNotProven — db-0 on n202 may still be running. Quorum is lost, but the stop is not proven yet."
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, READY Eligible"
  n208: "missing, IMPOSSIBLE NodeSilent — Node n208 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
  n214: "missing, IMPOSSIBLE NodeSilent — Node n214 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
in doubt:
  - "db-0 on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start: Waiting — Nothing starts without quorum. The group has 1 of 3 owners online and needs 2. Missing: n208 (no heartbeats), n214 (no heartbeats)."
advice:
  - Repair n208 — kubectl describe node n208
  - Repair n214 — kubectl describe node n214
look again: 15s
