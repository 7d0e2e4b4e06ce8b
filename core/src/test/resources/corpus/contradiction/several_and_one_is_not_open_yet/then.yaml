steps:
  - delete db-b: "TakenBack: it never ran, and another that may be running could be the right one"
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "nowhere, epoch 4"
resources:
  - "main: db-a InDoubt"
conditions:
  Ready: FALSE EvidenceMissing — db-a may still run on n202 (online).
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: FALSE EvidenceMissing — db-a may still run on n202 (online).
  Exclusive: FALSE EvidenceMissing — db-a may still run on n202 (online).
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-a on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start: Contradiction — several instances may be running and nothing says which is right"
look again: 15s
