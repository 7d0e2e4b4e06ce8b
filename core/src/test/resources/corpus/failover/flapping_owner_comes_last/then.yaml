steps:
  - write node record n214: room for epoch 6
    is: up in boot-1
    groups:
      - shop/orders-db
    allocations:
      - shop/orders-db epoch 6
verdict: "YES — 2 of 3 owners online, 2 needed; missing: n202 (Lease silent)"
active: "nowhere, epoch 5"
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
  n208: "counted, READY Flapping — n208 was lost 3 times since 2026-11-23T11:20:00Z; other owners come first until 2026-11-23T12:04:00Z"
  n214: "counted, READY Eligible"
not done:
  - "Start on n208: Flapping — n208 was lost 3 times since 2026-11-23T11:20:00Z; other owners come first until 2026-11-23T12:04:00Z"
  - "Start on n202: NodeSilent — Lease silent; boot id boot-1"
look again: 15s
