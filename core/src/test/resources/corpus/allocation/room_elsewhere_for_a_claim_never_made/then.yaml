steps:
  - write node record n208: room for epoch 1
    is: up in boot-1
    groups:
      - shop/orders-db
    allocations:
      - shop/orders-db epoch 1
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
  n202: "counted, IMPOSSIBLE Cordoned — cordoned: votes, but is not made active"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start on n202: Cordoned — cordoned: votes, but is not made active"
look again: 15s
