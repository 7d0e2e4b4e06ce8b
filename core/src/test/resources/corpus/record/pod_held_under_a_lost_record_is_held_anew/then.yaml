steps:
  - hold db-0: it was held under a record that is lost
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "nowhere, epoch 1"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: FALSE Starting — db-0 is being let through
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: FALSE Starting — db-0 is being let through
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
look again: 15s
