steps:
  - write node record n220: reserving capacity for epoch 1
    is: up in boot-1
    groups:
      - shop/orders-db
    allocations:
      - shop/orders-db epoch 1
verdict: "YES — The group has 2 of 5 owners online and needs 2. Missing: n202 (no heartbeats), n208 (no heartbeats), n214 (no heartbeats)."
active: "nowhere, epoch 0"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: FALSE Starting — db-0 is being released from the scheduling gate.
  Quorate: "TRUE MinimumOnline — The group has 2 of 5 owners online and needs 2. Missing: n202 (no heartbeats), n208 (no heartbeats), n214 (no heartbeats)."
  Active: FALSE Starting — db-0 is being released from the scheduling gate.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive — The group starts next on n220.
votes:
  n202: "missing, IMPOSSIBLE NodeSilent — Node n202 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
  n208: "missing, IMPOSSIBLE NodeSilent — Node n208 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
  n214: "missing, IMPOSSIBLE NodeSilent — Node n214 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
  n220: "counted, READY Eligible"
  n226: "counted, READY Eligible"
not done:
  - "Start on n202: NodeSilent — Node n202 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
  - "Start on n208: NodeSilent — Node n208 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
  - "Start on n214: NodeSilent — Node n214 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
advice:
  - Repair n202 — kubectl describe node n202
  - Repair n208 — kubectl describe node n208
  - Repair n214 — kubectl describe node n214
look again: 15s
