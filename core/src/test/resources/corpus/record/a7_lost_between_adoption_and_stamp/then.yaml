steps:
  - write group record: "Rebuilt: the group record says epoch 0, and there has been epoch 1"
    epoch: 1
    owners: "n202, n208, n214"
    claim: held n202 in boot-1 because Rebuilt
    instances:
      - "db-0 on n202, epoch 1, admitted"
    history:
      - 1 Rebuild to n202 because Rebuilt
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "nowhere, epoch 1"
resources:
  - "main: db-0 InDoubt"
conditions:
  Ready: "FALSE RecordLost — db-0 on n202 may be running, and the group's record does not know it"
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: "UNKNOWN RecordLost — db-0 on n202 may be running, and the group's record does not know it"
  Exclusive: "FALSE EvidenceMissing — db-0 on n202 may be running, and the group's record does not know it"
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
  - "Start: Waiting — waits until the group's record knows of db-0 on n202, which may be running"
look again: 15s
