steps: []
verdict: "NO — 1 of 3 owners online, 2 needed; missing: n208 (Lease silent), n214 (Lease silent)"
active: "nowhere, epoch 4"
resources:
  - "main: db-a InDoubt"
conditions:
  Ready: "FALSE Contradiction — several instances may be running and nothing says which is right: db-a on n202, db-b on n208; stop all but one: kubectl -n shop delete pod NAME"
  Quorate: "FALSE VotesMissing — 1 of 3 owners online, 2 needed; missing: n208 (Lease silent), n214 (Lease silent)"
  Active: "FALSE EvidenceMissing — db-a may still run on n202 (online), db-b may still run on n208 (Lease silent)."
  Exclusive: "FALSE EvidenceMissing — db-a may still run on n202 (online), db-b may still run on n208 (Lease silent)."
  Suspended: "FALSE Frozen — onLoss is Freeze: what runs is left alone, nothing is started or moved"
  Stalled: "TRUE Contradiction — several instances may be running and nothing says which is right: db-a on n202, db-b on n208; stop all but one: kubectl -n shop delete pod NAME"
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, READY Eligible"
  n208: "missing, IMPOSSIBLE NodeSilent — Lease silent; boot id boot-1"
  n214: "missing, IMPOSSIBLE NodeSilent — Lease silent; boot id boot-1"
in doubt:
  - "db-a on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
  - "db-b on n208, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start: Contradiction — several instances may be running and nothing says which is right"
look again: 15s
