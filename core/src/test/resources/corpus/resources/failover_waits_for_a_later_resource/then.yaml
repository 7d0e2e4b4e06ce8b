steps: []
verdict: "YES — The group has 2 of 3 owners online and needs 2. Missing: n1 (no heartbeats)."
active: "n2, epoch 3"
resources:
  - "db: db-0 Starting"
conditions:
  Ready: FALSE Starting — Failing over from n1 to n2 under epoch 3 because n1 stopped responding (NodeSilent). db-0 is starting on n2.
  Quorate: "TRUE Majority — The group has 2 of 3 owners online and needs 2. Missing: n1 (no heartbeats)."
  Active: FALSE Starting — Failing over from n1 to n2 under epoch 3 because n1 stopped responding (NodeSilent). db-0 is starting on n2.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NoMargin — The group would lose quorum if n2 or n3 failed.
votes:
  n1: "missing, IMPOSSIBLE NodeSilent — Node n1 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
  n2: "counted, ACTIVE Claimed"
  n3: "counted, READY Eligible"
not done:
  - "Start of exporter: WaitsForResource — Resource exporter waits for these resources to be ready: db."
  - "Start on n1: NodeSilent — Node n1 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
advice:
  - "Find out why db-0 is not ready, and fix the cause — kubectl describe pod db-0 -n shop"
  - Repair n1 — kubectl describe node n1
look again: 1s
