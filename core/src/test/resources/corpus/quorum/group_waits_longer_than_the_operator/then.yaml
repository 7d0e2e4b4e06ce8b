steps:
  - write node record n208: n208 is down
    is: down in boot-1
    losses:
      - 2026-11-23T12:00:00Z
    groups:
      - shop/orders-db
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n202, epoch 1"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: TRUE Active — The group is active on n202 under epoch 1.
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: TRUE InstancesReady — db-0 is ready on n202.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NoSuccessor — If n202 failed, no other owner could take over. Node n208 has missed heartbeats, but its grace period has not expired yet. Its boot ID is boot-1. Node n214 has missed heartbeats, but its grace period has not expired yet. Its boot ID is boot-1."
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, IMPOSSIBLE NodeSilent — Node n208 has missed heartbeats, but its grace period has not expired yet. Its boot ID is boot-1."
  n214: "counted, IMPOSSIBLE NodeSilent — Node n214 has missed heartbeats, but its grace period has not expired yet. Its boot ID is boot-1."
advice:
  - Repair n208 — kubectl describe node n208
  - Repair n214 — kubectl describe node n214
look again: 35s
