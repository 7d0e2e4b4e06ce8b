steps: []
verdict: "NO — The group has 2 of 3 owners online and needs 3. Missing: n214 (no heartbeats)."
active: "nowhere, epoch 4"
resources:
  - "main: db-a InDoubt"
conditions:
  Ready: "FALSE Contradiction — Several instances may be running, and Quorate cannot tell which one is right: db-a on n202, db-b on n208. Stop all but one with `kubectl -n shop delete pod NAME`."
  Quorate: "FALSE VotesMissing — The group has 2 of 3 owners online and needs 3. Missing: n214 (no heartbeats)."
  Active: "FALSE EvidenceMissing — db-a may still be running on n202 (online). db-b may still be running on n208 (online). spec.run is Paused, so nothing is started, stopped or moved."
  Exclusive: FALSE EvidenceMissing — db-a may still be running on n202 (online). db-b may still be running on n208 (online).
  Suspended: "FALSE Paused — Quorum is lost, but spec.run is Paused: running pods keep running, and nothing is started or moved."
  Stalled: "TRUE Contradiction — Several instances may be running, and Quorate cannot tell which one is right: db-a on n202, db-b on n208. Stop all but one with `kubectl -n shop delete pod NAME`."
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "missing, IMPOSSIBLE NodeSilent — Node n214 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
in doubt:
  - "db-a on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
  - "db-b on n208, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start: Paused — spec.run is Paused, so nothing is started, stopped or moved."
advice:
  - "Stop each instance but the right one, with its name in place of NAME — kubectl -n shop delete pod NAME"
  - Let the group run and fail over again — kubectl quorate resume orders-db -n shop
  - Repair n214 — kubectl describe node n214
look again: on the next event
