steps: []
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "nowhere, epoch 4"
resources:
  - "main: db-a InDoubt"
conditions:
  Ready: "FALSE Contradiction — several instances may be running and nothing says which is right: db-a on n202, db-b on n208; stop all but one: kubectl -n shop delete pod NAME"
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: "FALSE EvidenceMissing — db-a may still run on n202 (online), db-b may still run on n208 (online)."
  Exclusive: "FALSE EvidenceMissing — db-a may still run on n202 (online), db-b may still run on n208 (online)."
  Suspended: FALSE Quorate
  Stalled: "TRUE Contradiction — several instances may be running and nothing says which is right: db-a on n202, db-b on n208; stop all but one: kubectl -n shop delete pod NAME"
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-a on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
  - "db-b on n208, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start: Contradiction — several instances may be running and nothing says which is right"
look again: 15s
