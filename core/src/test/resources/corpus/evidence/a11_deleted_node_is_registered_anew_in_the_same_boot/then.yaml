steps:
  - write group record: "Contradicted: db-0 on n202 was recorded as stopped, and may run"
    epoch: 1
    owners: "n202, n208, n214"
    claim: released n202 in boot-1 because NodeMissing
    instances:
      - "db-0 on n202, epoch 1, stopping in boot-1"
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
