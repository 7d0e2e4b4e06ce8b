steps:
  - ask for a fence of n202 in boot-1 for db-b: NodeSilent
verdict: "YES — 2 of 3 owners online, 2 needed; missing: n202 (Lease silent)"
active: "nowhere, epoch 2"
resources:
  - "main: db-b InDoubt"
conditions:
  Ready: FALSE EvidenceMissing — db-b may still run on n202 (Lease silent).
  Quorate: "TRUE Majority — 2 of 3 owners online, 2 needed; missing: n202 (Lease silent)"
  Active: FALSE EvidenceMissing — db-b may still run on n202 (Lease silent).
  Exclusive: FALSE EvidenceMissing — db-b may still run on n202 (Lease silent).
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "missing, IMPOSSIBLE NodeSilent — Lease silent; boot id boot-1"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-b on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start: EvidenceMissing — db-b on n202 is not proven stopped"
  - "Start on n202: NodeSilent — Lease silent; boot id boot-1"
look again: 15s
