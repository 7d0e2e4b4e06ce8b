steps:
  - delete db-0: "Stopped: the group has released its claim on n202"
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "nowhere, epoch 1"
resources:
  - "main: db-0 Starting"
conditions:
  Ready: FALSE Stopped — spec.run is Stopped. There is no proof yet that db-0 stopped.
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: FALSE Stopped — spec.run is Stopped. There is no proof yet that db-0 stopped.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start: Stopped — spec.run is Stopped. There is no proof yet that db-0 stopped."
advice:
  - Let the group run and fail over again — kubectl quorate resume orders-db -n shop
look again: on the next event
