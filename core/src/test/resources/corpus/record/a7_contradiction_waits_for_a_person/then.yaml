steps:
  - write group record: "Rebuilt: there is no group record, and there has been epoch 4"
    epoch: 4
    owners: "n202, n208, n214"
    claim: none
    instances:
      - "db-a on n202, epoch 3, admitted"
      - "db-b on n208, epoch 4, admitted"
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "nowhere, epoch 4"
resources: []
conditions:
  Ready: "FALSE RecordLost — db-a on n202, db-b on n208 may be running, and the group's record does not know it"
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: "UNKNOWN RecordLost — db-a on n202, db-b on n208 may be running, and the group's record does not know it"
  Exclusive: "FALSE EvidenceMissing — db-a on n202, db-b on n208 may be running, and the group's record does not know it"
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start: Waiting — waits until the group's record knows of db-a on n202, db-b on n208, which may be running"
look again: 15s
