steps:
  - ask for a fence of n202 in boot-1 for db-0: NodeMissing
verdict: "YES — 2 of 3 owners online, 2 needed; missing: n202 (no such node)"
active: "nowhere, epoch 1"
resources:
  - "main: db-0 InDoubt"
conditions:
  Ready: FALSE EvidenceMissing — db-0 may still run on n202 (no such node).
  Quorate: "TRUE Majority — 2 of 3 owners online, 2 needed; missing: n202 (no such node)"
  Active: FALSE EvidenceMissing — db-0 may still run on n202 (no such node).
  Exclusive: FALSE EvidenceMissing — db-0 may still run on n202 (no such node).
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "missing, IMPOSSIBLE NodeMissing — no such node"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-0 on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start: EvidenceMissing — db-0 on n202 is not proven stopped"
  - "Start on n202: NodeMissing — no such node"
look again: 15s
