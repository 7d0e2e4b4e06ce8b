steps:
  - write group record: "Found: db-0 runs, and never passed the gate"
    epoch: 0
    owners: "n202, n208, n214"
    claim: none
    instances:
      - "db-0 on n208, found, admitted"
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "nowhere, epoch 0"
resources: []
conditions:
  Ready: "FALSE NotGated — nothing is started beside db-0 on n208, which never passed the gate"
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: "FALSE NotGated — nothing is started beside db-0 on n208, which never passed the gate"
  Exclusive: "FALSE NotGated — db-0 on n208 never passed the gate and may run; it is adopted where it runs once it is alone on an online owner, else delete it"
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start: NotGated — nothing is started beside db-0 on n208, which never passed the gate"
look again: 15s
