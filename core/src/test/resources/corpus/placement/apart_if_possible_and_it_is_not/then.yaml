steps:
  - write node record n202: room for epoch 1
    is: up in boot-1
    groups:
      - shop/orders-db
    allocations:
      - shop/orders-db epoch 1
verdict: "YES — 1 of 3 owners online, 1 needed; missing: n208 (Lease silent), n214 (Lease silent)"
active: "nowhere, epoch 0"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: FALSE Starting — db-0 is being let through
  Quorate: "TRUE AtLeastOne — 1 of 3 owners online, 1 needed; missing: n208 (Lease silent), n214 (Lease silent)"
  Active: FALSE Starting — db-0 is being let through
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, READY Eligible"
  n208: "missing, IMPOSSIBLE NodeSilent — Lease silent; boot id boot-1"
  n214: "missing, IMPOSSIBLE NodeSilent — Lease silent; boot id boot-1"
look again: 15s
