steps:
  - write group record: "GivenUp: nothing is claimed under epoch 2"
    epoch: 2
    owners: "n202, n208, n214"
    claim: released n202 in boot-1 because Unschedulable
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "nowhere, epoch 1"
resources:
  - "main: db-0 Waiting"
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
