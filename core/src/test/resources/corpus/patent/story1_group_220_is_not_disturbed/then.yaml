steps:
  - write node record n208: n208 is down
    is: down in boot-1
    losses:
      - 2026-11-23T12:00:00Z
    groups:
      - shop/g220
verdict: "YES — The group has 2 of 3 owners online and needs 2. Missing: n208 (no heartbeats)."
active: "n202, epoch 1"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: TRUE Active — The group is active on n202 under epoch 1.
  Quorate: "TRUE Majority — The group has 2 of 3 owners online and needs 2. Missing: n208 (no heartbeats)."
  Active: TRUE InstancesReady — db-0 is ready on n202.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NoMargin — The group would lose quorum if n202 or n214 failed.
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "missing, IMPOSSIBLE NodeSilent — Node n208 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
  n214: "counted, READY Eligible"
advice:
  - Repair n208 — kubectl describe node n208
look again: on the next event
