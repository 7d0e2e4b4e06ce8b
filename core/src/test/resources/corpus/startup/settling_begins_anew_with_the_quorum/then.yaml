steps: []
verdict: "YES — The group has 2 of 3 owners online and needs 2. Missing: n202 (no heartbeats)."
active: "nowhere, epoch 4"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: "FALSE Settling — The group waits until 2026-11-23T12:01:50Z for all owners to come online. Missing: n202 (no heartbeats)."
  Quorate: "TRUE Majority — The group has 2 of 3 owners online and needs 2. Missing: n202 (no heartbeats)."
  Active: "FALSE Settling — The group waits until 2026-11-23T12:01:50Z for all owners to come online. Missing: n202 (no heartbeats)."
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive — The group starts next on n208.
votes:
  n202: "missing, IMPOSSIBLE NodeSilent — Node n202 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start: Settling — The group waits until 2026-11-23T12:01:50Z for all owners to come online. Missing: n202 (no heartbeats)."
  - "Start on n202: NodeSilent — Node n202 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
advice:
  - Repair n202 — kubectl describe node n202
look again: 15s
