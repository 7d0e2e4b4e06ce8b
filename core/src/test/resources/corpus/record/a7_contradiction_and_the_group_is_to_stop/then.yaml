steps:
  - delete db-a: Stopped
  - delete db-b: Stopped
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "nowhere, epoch 4"
resources:
  - "main: db-a Stopping"
conditions:
  Ready: "FALSE Stopping — db-a on n202, db-b on n208 are being stopped."
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: "FALSE Stopping — db-a on n202, db-b on n208 are being stopped."
  Exclusive: FALSE EvidenceMissing — db-a may still be running on n202 (online). db-b may still be running on n208 (online).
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
  - "Start: Stopped — spec.run is Stopped. There is no proof yet that db-a, db-b stopped."
advice:
  - Let the group run and fail over again — kubectl quorate resume orders-db -n shop
look again: on the next event
