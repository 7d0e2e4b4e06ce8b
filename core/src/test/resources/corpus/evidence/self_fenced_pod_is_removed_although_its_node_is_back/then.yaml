steps:
  - delete db-0 with grace 0: SelfFenced
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "nowhere, epoch 1"
resources: []
conditions:
  Ready: FALSE Waiting — The group is waiting for StatefulSet db to create its next pod.
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: FALSE Waiting — The group is waiting for StatefulSet db to create its next pod.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive — The group starts next on n202.
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start of main: Waiting — The group is waiting for StatefulSet db to create its next pod."
look again: 15s
