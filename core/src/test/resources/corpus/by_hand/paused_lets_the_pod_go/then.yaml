steps:
  - take the finalizer off db-0: StopProof
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "nowhere, epoch 1"
resources: []
conditions:
  Ready: "FALSE Paused — spec.run is Paused: nothing is started, stopped or moved"
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: "FALSE Paused — spec.run is Paused: nothing is started, stopped or moved"
  Exclusive: TRUE NoOtherInstance — nothing else can be running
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
