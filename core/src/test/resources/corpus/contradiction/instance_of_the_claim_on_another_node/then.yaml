steps:
  - delete db-0: "NotClaimed: n202 is claimed, under epoch 3"
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "n202, epoch 3"
resources:
  - "main: db-0 Stopping"
conditions:
  Ready: FALSE Stopping — db-0 on n208 is being stopped
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: FALSE Stopping — db-0 on n208 is being stopped
  Exclusive: FALSE EvidenceMissing — db-0 may still run on n208 (online).
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE EvidenceMissing — if n202 were lost, the group could not start: db-0 on n208 is not proven stopped"
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-0 on n208, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start: EvidenceMissing — db-0 on n208 is not proven stopped"
look again: 15s
