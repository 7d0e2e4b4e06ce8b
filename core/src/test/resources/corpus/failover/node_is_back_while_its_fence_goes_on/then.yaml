steps:
  - write node record n208: room for epoch 2
    is: up in boot-1
    groups:
      - shop/orders-db
    allocations:
      - shop/orders-db epoch 2
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "nowhere, epoch 1"
resources:
  - "main: db-1 Waiting"
conditions:
  Ready: FALSE Starting — db-1 is being let through
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: FALSE Starting — db-1 is being let through
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start on n202: FenceUnderWay — NodeFence fence-n202 is not decided, and may yet switch n202 off"
look again: 15s
