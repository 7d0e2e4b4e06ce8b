steps:
  - write group record: "Created: the group has a record now"
    epoch: 0
    owners: "n202, n208, n214"
    claim: none
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "nowhere, epoch 0"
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
