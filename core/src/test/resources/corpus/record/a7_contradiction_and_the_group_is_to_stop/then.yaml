steps:
  - delete db-a: Stopped
  - delete db-b: Stopped
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "nowhere, epoch 4"
resources:
  - "main: db-a Stopping"
conditions:
  Ready: "FALSE Stopping — db-a on n202, db-b on n208 are being stopped"
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: "FALSE Stopping — db-a on n202, db-b on n208 are being stopped"
  Exclusive: "FALSE EvidenceMissing — db-a may still run on n202 (online), db-b may still run on n208 (online)."
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-a on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
  - "db-b on n208, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start: Stopped — spec.run is Stopped; not proven stopped yet: db-a, db-b"
look again: on the next event
