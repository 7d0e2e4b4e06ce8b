steps: []
verdict: "YES — The group has 2 of 3 owners online and needs 2. Missing: n2 (no heartbeats)."
active: "n1, epoch 3"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: TRUE Active — The group is active on n1 under epoch 3.
  Quorate: "TRUE Majority — The group has 2 of 3 owners online and needs 2. Missing: n2 (no heartbeats)."
  Active: TRUE InstancesReady — db-0 is ready on n1.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NoMargin — The group would lose quorum if n1 or n3 failed.
  OwnersSelected: TRUE Complete — The owners are selected by pool=db. Owner n2 is replaced at 2026-11-23T12:04:00Z unless it returns.
votes:
  n1: "counted, ACTIVE Claimed"
  n2: "missing, IMPOSSIBLE NodeSilent — Node n2 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
  n3: "counted, READY Eligible"
advice:
  - Repair n2 — kubectl describe node n2
look again: 240s
