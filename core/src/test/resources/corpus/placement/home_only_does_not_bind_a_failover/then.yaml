steps:
  - write node record n208: room for epoch 2
    is: up in boot-1
    groups:
      - shop/orders-db
    allocations:
      - shop/orders-db epoch 2
verdict: "YES — 2 of 3 owners online, 2 needed; missing: n202 (Lease silent)"
active: "nowhere, epoch 1"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: FALSE Starting — db-0 is being let through
  Quorate: "TRUE Majority — 2 of 3 owners online, 2 needed; missing: n202 (Lease silent)"
  Active: FALSE Starting — db-0 is being let through
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "missing, IMPOSSIBLE NodeSilent — Lease silent; boot id boot-1"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start on n202: NodeSilent — Lease silent; boot id boot-1"
look again: 15s
