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
  Ready: "FALSE Paused — spec.run is Paused: nothing is started, stopped or moved"
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: "FALSE Paused — spec.run is Paused: nothing is started, stopped or moved"
  Exclusive: "FALSE NotGated — db-0 on n208 never passed the gate and may run; it is adopted where it runs once it is alone on an online owner and spec.run is Always, else delete it"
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
