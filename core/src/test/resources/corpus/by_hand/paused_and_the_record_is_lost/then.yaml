steps:
  - write group record: "Rebuilt: there is no group record, and there has been epoch 3"
    epoch: 3
    owners: "n202, n208, n214"
    claim: held n202 in boot-1 because Rebuilt
    instances:
      - "db-0 on n202, epoch 3, admitted"
    history:
      - 3 Rebuild to n202 because Rebuilt
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "nowhere, epoch 3"
resources: []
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
not done:
  - "Start: Paused — spec.run is Paused: nothing is started, stopped or moved"
look again: on the next event
