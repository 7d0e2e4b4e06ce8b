steps:
  - delete db-0: NodeSilent
verdict: "YES — 2 of 3 owners online, 2 needed; missing: n202 (Lease silent)"
active: "nowhere, epoch 1"
resources:
  - "main: db-0 InDoubt"
conditions:
  Ready: FALSE EvidenceMissing — db-0 may still run on n202 (Lease silent).
  Quorate: "TRUE Majority — 2 of 3 owners online, 2 needed; missing: n202 (Lease silent)"
  Active: FALSE EvidenceMissing — db-0 may still run on n202 (Lease silent).
  Exclusive: FALSE EvidenceMissing — db-0 may still run on n202 (Lease silent).
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "missing, IMPOSSIBLE NodeSilent — Lease silent; boot id boot-1"
  n208: "counted, DELAYED NotSchedulable — taint storage=resync:NoSchedule is not tolerated"
  n214: "counted, IMPOSSIBLE Cordoned — cordoned: votes, but is not made active"
in doubt:
  - "db-0 on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start: EvidenceMissing — db-0 on n202 is not proven stopped"
  - "Start on n202: NodeSilent — Lease silent; boot id boot-1"
  - "Start on n208: NotSchedulable — taint storage=resync:NoSchedule is not tolerated"
  - "Start on n214: Cordoned — cordoned: votes, but is not made active"
look again: 15s
