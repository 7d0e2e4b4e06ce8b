steps:
  - delete db-1: QuorumLost
verdict: "NO — The group has 2 of 3 owners online and needs 3. Missing: n214 (no heartbeats)."
active: "nowhere, epoch 1"
resources:
  - "main: db-0 InDoubt"
conditions:
  Ready: "FALSE VotesMissing — The group has 2 of 3 owners online and needs 3. Missing: n214 (no heartbeats)."
  Quorate: "FALSE VotesMissing — The group has 2 of 3 owners online and needs 3. Missing: n214 (no heartbeats)."
  Active: "FALSE Suspended — Quorum is lost. The group has 2 of 3 owners online and needs 3. Missing: n214 (no heartbeats)."
  Exclusive: FALSE EvidenceMissing — db-0 may still be running on n202 (a different machine now has that name). db-1 may still be running on n208 (online).
  Suspended: "FALSE StopNotProven — db-0 on n202, db-1 on n208 may still be running. Quorum is lost, but the stop is not proven yet."
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "missing, IMPOSSIBLE NodeSilent — Node n214 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
in doubt:
  - "db-0 on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
  - "db-1 on n208, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start: Waiting — Nothing starts without quorum. The group has 2 of 3 owners online and needs 3. Missing: n214 (no heartbeats)."
advice:
  - Repair n214 — kubectl describe node n214
look again: 15s
