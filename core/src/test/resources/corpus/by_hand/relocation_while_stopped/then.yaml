steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "nowhere, epoch 1"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: TRUE Stopped — spec.run is Stopped. Set it to Always to start the group.
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: FALSE Stopped — spec.run is Stopped. Set it to Always to start the group.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start: Stopped — spec.run is Stopped. Set it to Always to start the group."
advice:
  - Let the group run and fail over again — kubectl quorate resume orders-db -n shop
relocations:
  - maintenance WAITING — spec.run is Stopped. Set it to Always to start the group.
look again: 1800s
