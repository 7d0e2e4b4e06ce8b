steps:
  - write node record n3: reserving capacity for epoch 4
    is: up in boot-1
    groups:
      - shop/orders-db
    allocations:
      - shop/orders-db epoch 4
verdict: "YES — The group has 2 of 3 owners online and needs 2. Missing: n1 (no heartbeats)."
active: "nowhere, epoch 3"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: FALSE Starting — db-0 is being released from the scheduling gate.
  Quorate: "TRUE Majority — The group has 2 of 3 owners online and needs 2. Missing: n1 (no heartbeats)."
  Active: FALSE Starting — db-0 is being released from the scheduling gate.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive — The group starts next on n3.
  OwnersSelected: TRUE Complete — The owners are selected by pool=db. Owner n1 is replaced at 2026-11-23T12:04:00Z unless it returns.
votes:
  n1: "missing, IMPOSSIBLE NodeSilent — Node n1 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
  n2: "counted, READY Eligible"
  n3: "counted, READY Eligible"
not done:
  - "Start on n2: LessPreferred — Node n3 satisfies more of the pod's preferences."
  - "Start on n1: NodeSilent — Node n1 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
advice:
  - Repair n1 — kubectl describe node n1
look again: 15s
