steps:
  - write group record: "Found: db-0 may be running but never passed the scheduling gate."
    epoch: 0
    owners: "n202, n208, n214"
    claim: none
    instances:
      - "db-0 on n208, found, admitted"
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "nowhere, epoch 0"
resources: []
conditions:
  Ready: "FALSE Paused — spec.run is Paused, so nothing is started, stopped or moved."
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: "FALSE Paused — spec.run is Paused, so nothing is started, stopped or moved."
  Exclusive: "FALSE NotGated — db-0 on n208 never passed the scheduling gate and may be running. The group adopts such a pod in place once it is the only instance and runs on an online owner, provided that spec.run is Always. Otherwise, delete the pod."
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
