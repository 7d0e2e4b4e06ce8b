steps: []
verdict: "NO — The group has 1 of 3 owners online and needs 2. Missing: n208 (no heartbeats), n214 (no heartbeats)."
active: "nowhere, epoch 4"
resources:
  - "main: db-a InDoubt"
conditions:
  Ready: "FALSE Contradiction — Several instances may be running, and Quorate cannot tell which one is right: db-a on n202, db-b on n208. Stop all but one with `kubectl -n shop delete pod NAME`."
  Quorate: "FALSE VotesMissing — The group has 1 of 3 owners online and needs 2. Missing: n208 (no heartbeats), n214 (no heartbeats)."
  Active: FALSE EvidenceMissing — db-a may still be running on n202 (online). db-b may still be running on n208 (no heartbeats). Node n208 was declared down at 2026-11-23T11:59:00Z.
  Exclusive: FALSE EvidenceMissing — db-a may still be running on n202 (online). db-b may still be running on n208 (no heartbeats).
  Suspended: "FALSE Frozen — Quorum is lost, but spec.quorum.onLoss is Freeze: running pods keep running, and nothing is started or moved."
  Stalled: "TRUE Contradiction — Several instances may be running, and Quorate cannot tell which one is right: db-a on n202, db-b on n208. Stop all but one with `kubectl -n shop delete pod NAME`."
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, READY Eligible"
  n208: "missing, IMPOSSIBLE NodeSilent — Node n208 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
  n214: "missing, IMPOSSIBLE NodeSilent — Node n214 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
in doubt:
  - "db-a on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
  - "db-b on n208, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start: Contradiction — Several instances may be running, and Quorate cannot tell which one is right."
advice:
  - "Stop each instance but the right one, with its name in place of NAME — kubectl -n shop delete pod NAME"
  - Repair n208 — kubectl describe node n208
  - Repair n214 — kubectl describe node n214
look again: 15s
