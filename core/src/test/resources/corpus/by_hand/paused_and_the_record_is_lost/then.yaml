steps:
  - write group record: "Rebuilt: The group's record was rebuilt because it was missing, although the group had reached epoch 3."
    epoch: 3
    owners: "n202, n208, n214"
    claim: held n202 in boot-1 because Rebuilt
    instances:
      - "db-0 on n202, epoch 3, admitted"
    history:
      - 3 Rebuild to n202 because Rebuilt
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "nowhere, epoch 3"
resources: []
conditions:
  Ready: FALSE RecordLost — db-0 on n202 may be running without an entry in the group's record.
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: UNKNOWN RecordLost — db-0 on n202 may be running without an entry in the group's record.
  Exclusive: FALSE EvidenceMissing — db-0 on n202 may be running without an entry in the group's record.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start: Paused — spec.run is Paused, so nothing is started, stopped or moved."
advice:
  - Let the group run and fail over again — kubectl quorate resume orders-db -n shop
look again: on the next event
