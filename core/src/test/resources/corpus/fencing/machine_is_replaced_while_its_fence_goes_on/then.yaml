steps: []
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "nowhere, epoch 1"
resources:
  - "main: db-0 InDoubt"
conditions:
  Ready: FALSE EvidenceMissing — db-0 may still run on n202 (another machine now).
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: FALSE EvidenceMissing — db-0 may still run on n202 (another machine now).
  Exclusive: FALSE EvidenceMissing — db-0 may still run on n202 (another machine now).
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-0 on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start: EvidenceMissing — db-0 on n202 is not proven stopped"
look again: 15s
