steps:
  - write node record n208: room for epoch 1
    is: up in boot-1
    groups:
      - shop/orders-db
    allocations:
      - shop/orders-db epoch 1 asks cpu 3
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "nowhere, epoch 0"
resources:
  - "db: db-0 Waiting"
  - "exporter: exporter-0 Waiting — exporter starts after db"
conditions:
  Ready: FALSE Starting — db-0 is being let through
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: FALSE Starting — db-0 is being let through
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, DELAYED NoRoom — asks for 3 cpu, 2.5 free"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start of exporter: WaitsForResource — exporter starts after db"
  - "Start on n202: NoRoom — asks for 3 cpu, 2.5 free"
look again: 15s
