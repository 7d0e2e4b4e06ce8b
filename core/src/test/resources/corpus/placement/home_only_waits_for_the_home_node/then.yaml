steps: []
verdict: "YES — The group has 2 of 3 owners online and needs 2. Missing: n202 (no heartbeats)."
active: "nowhere, epoch 0"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: "FALSE NoEligibleOwner — No owner can take over. Node n202 sends no heartbeats (Lease renewals). Its boot ID is boot-1. Node n208 is excluded: the group starts only on its home node n202. Node n214 is excluded: the group starts only on its home node n202."
  Quorate: "TRUE Majority — The group has 2 of 3 owners online and needs 2. Missing: n202 (no heartbeats)."
  Active: "FALSE NoEligibleOwner — No owner can take over. Node n202 sends no heartbeats (Lease renewals). Its boot ID is boot-1. Node n208 is excluded: the group starts only on its home node n202. Node n214 is excluded: the group starts only on its home node n202."
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "missing, IMPOSSIBLE NodeSilent — Node n202 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
  n208: "counted, IMPOSSIBLE NotHome — Node n208 is excluded: the group starts only on its home node n202."
  n214: "counted, IMPOSSIBLE NotHome — Node n214 is excluded: the group starts only on its home node n202."
not done:
  - "Start: NoEligibleOwner — No owner can take over. Node n202 sends no heartbeats (Lease renewals). Its boot ID is boot-1. Node n208 is excluded: the group starts only on its home node n202. Node n214 is excluded: the group starts only on its home node n202."
  - "Start on n202: NodeSilent — Node n202 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
  - "Start on n208: NotHome — Node n208 is excluded: the group starts only on its home node n202."
  - "Start on n214: NotHome — Node n214 is excluded: the group starts only on its home node n202."
advice:
  - Repair n202 — kubectl describe node n202
look again: 15s
