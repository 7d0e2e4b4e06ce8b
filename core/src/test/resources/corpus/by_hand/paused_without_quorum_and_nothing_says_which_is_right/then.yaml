steps: []
verdict: "NO — 2 of 3 owners online, 3 needed; missing: n214 (Lease silent)"
active: "nowhere, epoch 4"
resources:
  - "main: db-a InDoubt"
conditions:
  Ready: "FALSE Contradiction — several instances may be running and nothing says which is right: db-a on n202, db-b on n208; stop all but one: kubectl -n shop delete pod NAME"
  Quorate: "FALSE VotesMissing — 2 of 3 owners online, 3 needed; missing: n214 (Lease silent)"
  Active: "FALSE EvidenceMissing — db-a may still run on n202 (online), db-b may still run on n208 (online). spec.run is Paused: nothing is started, stopped or moved"
  Exclusive: "FALSE EvidenceMissing — db-a may still run on n202 (online), db-b may still run on n208 (online)."
  Suspended: "FALSE Paused — spec.run is Paused: what runs is left alone, nothing is started or moved"
  Stalled: "TRUE Contradiction — several instances may be running and nothing says which is right: db-a on n202, db-b on n208; stop all but one: kubectl -n shop delete pod NAME"
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "missing, IMPOSSIBLE NodeSilent — Lease silent; boot id boot-1"
in doubt:
  - "db-a on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
  - "db-b on n208, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start: Paused — spec.run is Paused: nothing is started, stopped or moved"
look again: on the next event
