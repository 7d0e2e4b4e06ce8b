steps:
  - ask for a fence of n208 in boot-1 for db-0: NodeSilent
verdict: "YES — 2 of 3 owners online, 2 needed; missing: n208 (Lease silent)"
active: "nowhere, epoch 0"
resources:
  - "main: db-0 InDoubt"
conditions:
  Ready: "FALSE NotGated — nothing is started beside db-0 on n208, which never passed the gate"
  Quorate: "TRUE Majority — 2 of 3 owners online, 2 needed; missing: n208 (Lease silent)"
  Active: "FALSE NotGated — nothing is started beside db-0 on n208, which never passed the gate"
  Exclusive: "FALSE NotGated — db-0 on n208 never passed the gate; it is deleted, and its stop is not proven yet"
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, READY Eligible"
  n208: "missing, IMPOSSIBLE NodeSilent — Lease silent; boot id boot-1"
  n214: "counted, READY Eligible"
in doubt:
  - "db-0 on n208, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start: NotGated — nothing is started beside db-0 on n208, which never passed the gate"
look again: 15s
