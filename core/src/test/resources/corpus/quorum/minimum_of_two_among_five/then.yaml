steps:
  - write node record n220: room for epoch 1
    is: up in boot-1
    groups:
      - shop/orders-db
    allocations:
      - shop/orders-db epoch 1
verdict: "YES — 2 of 5 owners online, 2 needed; missing: n202 (Lease silent), n208 (Lease silent), n214 (Lease silent)"
active: "nowhere, epoch 0"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: FALSE Starting — db-0 is being let through
  Quorate: "TRUE MinimumOnline — 2 of 5 owners online, 2 needed; missing: n202 (Lease silent), n208 (Lease silent), n214 (Lease silent)"
  Active: FALSE Starting — db-0 is being let through
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "missing, IMPOSSIBLE NodeSilent — Lease silent; boot id boot-1"
  n208: "missing, IMPOSSIBLE NodeSilent — Lease silent; boot id boot-1"
  n214: "missing, IMPOSSIBLE NodeSilent — Lease silent; boot id boot-1"
  n220: "counted, READY Eligible"
  n226: "counted, READY Eligible"
not done:
  - "Start on n202: NodeSilent — Lease silent; boot id boot-1"
  - "Start on n208: NodeSilent — Lease silent; boot id boot-1"
  - "Start on n214: NodeSilent — Lease silent; boot id boot-1"
look again: 15s
