steps:
  - delete db-b: "NotClaimed: n202 is claimed, under epoch 3"
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "n202, epoch 3"
resources:
  - "main: db-a Ready"
conditions:
  Ready: FALSE EvidenceMissing — db-b may still run on n208 (online).
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: TRUE InstancesReady — db-a is ready on n202
  Exclusive: FALSE EvidenceMissing — db-b may still run on n208 (online).
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE EvidenceMissing — if n202 were lost, the group could not start: db-b on n208 is not proven stopped"
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-b on n208, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start: EvidenceMissing — db-b on n208 is not proven stopped"
look again: 15s
