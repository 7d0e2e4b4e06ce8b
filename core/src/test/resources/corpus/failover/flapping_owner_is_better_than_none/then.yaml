steps:
  - write node record n208: reserving capacity for epoch 6
    is: up in boot-4
    losses:
      - 2026-11-23T11:20:00Z
      - 2026-11-23T11:40:00Z
      - 2026-11-23T11:59:00Z
    groups:
      - shop/orders-db
    allocations:
      - shop/orders-db epoch 6
verdict: "YES — The group has 2 of 3 owners online and needs 2. Missing: n202 (no heartbeats)."
active: "nowhere, epoch 5"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: FALSE Starting — db-0 is being released from the scheduling gate.
  Quorate: "TRUE Majority — The group has 2 of 3 owners online and needs 2. Missing: n202 (no heartbeats)."
  Active: FALSE Starting — db-0 is being released from the scheduling gate.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive — The group starts next on n208.
votes:
  n202: "missing, IMPOSSIBLE NodeSilent — Node n202 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
  n208: "counted, READY Flapping — Node n208 has failed 3 times since 2026-11-23T11:20:00Z, so other owners are preferred until 2026-11-23T12:04:00Z."
  n214: "counted, IMPOSSIBLE Cordoned — Node n214 is cordoned: it counts toward quorum, but the group does not start there."
not done:
  - "Start on n202: NodeSilent — Node n202 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
advice:
  - Let n214 take pods again — kubectl uncordon n214
  - Repair n202 — kubectl describe node n202
look again: 15s
