steps:
  - delete db-0: Stopped
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "nowhere, epoch 1"
resources:
  - "main: db-0 Starting"
conditions:
  Ready: "FALSE Stopped — spec.run is Stopped; not proven stopped yet: db-0"
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: "FALSE Stopped — spec.run is Stopped; not proven stopped yet: db-0"
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start: Stopped — spec.run is Stopped; not proven stopped yet: db-0"
look again: on the next event
