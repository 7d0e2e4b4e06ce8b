steps:
  - write group record: "Rebuilt: there is no group record, and there has been epoch 4"
    epoch: 4
    owners: "n202, n208, n214"
    claim: held n202 in boot-1 because Rebuilt
    instances:
      - "db-0 on n202, epoch 4, admitted"
    history:
      - 4 Rebuild to n202 because Rebuilt
verdict: "YES — 2 of 3 owners online, 2 needed; missing: n214 (Lease silent)"
active: "nowhere, epoch 4"
resources: []
conditions:
  Ready: "FALSE RecordLost — db-0 on n202 may be running, and the group's record does not know it"
  Quorate: "TRUE Majority — 2 of 3 owners online, 2 needed; missing: n214 (Lease silent)"
  Active: "UNKNOWN RecordLost — db-0 on n202 may be running, and the group's record does not know it"
  Exclusive: "FALSE EvidenceMissing — db-0 on n202 may be running, and the group's record does not know it"
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "missing, IMPOSSIBLE NodeSilent — Lease silent; boot id boot-1"
not done:
  - "Start: Waiting — waits until the group's record knows of db-0 on n202, which may be running"
look again: 15s
