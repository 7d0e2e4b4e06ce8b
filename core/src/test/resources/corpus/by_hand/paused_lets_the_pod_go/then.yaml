steps:
  - take the finalizer off db-0: StopProof
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "nowhere, epoch 1"
resources: []
conditions:
  Ready: "FALSE Paused — spec.run is Paused, so nothing is started, stopped or moved."
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: "FALSE Paused — spec.run is Paused, so nothing is started, stopped or moved."
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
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
