steps:
  - write node record n208: reserving capacity for epoch 1
    is: up in boot-1
    groups:
      - shop/orders-db
    allocations:
      - shop/orders-db epoch 1
verdict: "YES — The group has 2 of 3 owners online and needs 2. Missing: n214 (no heartbeats)."
active: "nowhere, epoch 0"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: FALSE Starting — db-0 is being released from the scheduling gate.
  Quorate: "TRUE Majority — The group has 2 of 3 owners online and needs 2. Missing: n214 (no heartbeats)."
  Active: FALSE Starting — db-0 is being released from the scheduling gate.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive — The group starts next on n208.
votes:
  n202: "counted, IMPOSSIBLE Remediation — Node n202 is about to be rebooted or powered off by SelfNodeRemediation medik8s/n202-x7k2p. It becomes eligible again once that object is deleted."
  n208: "counted, READY Eligible"
  n214: "missing, IMPOSSIBLE NodeSilent — Node n214 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
not done:
  - "Start on n202: Remediation — Node n202 is about to be rebooted or powered off by SelfNodeRemediation medik8s/n202-x7k2p. It becomes eligible again once that object is deleted."
advice:
  - Repair n214 — kubectl describe node n214
look again: 15s
