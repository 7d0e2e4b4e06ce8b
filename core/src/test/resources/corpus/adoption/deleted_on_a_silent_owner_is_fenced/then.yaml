steps:
  - ask for a fence of n208 in boot-1 for db-0: NodeSilent
verdict: "YES — The group has 2 of 3 owners online and needs 2. Missing: n208 (no heartbeats)."
active: "nowhere, epoch 0"
resources:
  - "main: db-0 InDoubt"
conditions:
  Ready: "FALSE NotGated — Nothing is started alongside db-0 on n208, which never passed the scheduling gate."
  Quorate: "TRUE Majority — The group has 2 of 3 owners online and needs 2. Missing: n208 (no heartbeats)."
  Active: "FALSE NotGated — Nothing is started alongside db-0 on n208, which never passed the scheduling gate."
  Exclusive: "FALSE NotGated — db-0 on n208 never passed the scheduling gate. The deletion has begun, but the stop is not proven yet."
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive — The group starts next on n202.
votes:
  n202: "counted, READY Eligible"
  n208: "missing, IMPOSSIBLE NodeSilent — Node n208 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
  n214: "counted, READY Eligible"
in doubt:
  - "db-0 on n208, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start: NotGated — Nothing is started alongside db-0 on n208, which never passed the scheduling gate."
advice:
  - Repair n208 — kubectl describe node n208
look again: 15s
