steps: []
verdict: "YES — The group has 2 of 3 owners online and needs 2. Missing: n202 (no heartbeats)."
active: "n202, epoch 1"
resources:
  - "main: db-0 InDoubt"
conditions:
  Ready: "FALSE OwnersPending — The change to spec.nodes is not applied yet because the group would lose quorum. The new list has 0 of 3 owners online and needs 2. Missing: n202 (no heartbeats), n302 (no Node object), n308 (no Node object). Bring these nodes online, or correct spec.nodes."
  Quorate: "TRUE Majority — The group has 2 of 3 owners online and needs 2. Missing: n202 (no heartbeats). The change to spec.nodes is not applied yet because the group would lose quorum. The new list has 0 of 3 owners online and needs 2. Missing: n202 (no heartbeats), n302 (no Node object), n308 (no Node object). Bring these nodes online, or correct spec.nodes."
  Active: UNKNOWN NodeSilent — Node n202 sends no heartbeats (Lease renewals). Node n202 was declared down at 2026-11-23T11:59:00Z.
  Exclusive: FALSE EvidenceMissing — db-0 may still be running on n202 (no heartbeats).
  Suspended: FALSE Quorate
  Stalled: "TRUE OwnersPending — The change to spec.nodes is not applied yet because the group would lose quorum. The new list has 0 of 3 owners online and needs 2. Missing: n202 (no heartbeats), n302 (no Node object), n308 (no Node object). Bring these nodes online, or correct spec.nodes."
  ReadyToFailOver: "FALSE OwnersPending — The change to spec.nodes is not applied yet because the group would lose quorum. The new list has 0 of 3 owners online and needs 2. Missing: n202 (no heartbeats), n302 (no Node object), n308 (no Node object). Bring these nodes online, or correct spec.nodes."
votes:
  n202: "missing, IMPOSSIBLE NodeSilent — Node n202 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-0 on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Change of owners: OwnersPending — The change to spec.nodes is not applied yet because the group would lose quorum. The new list has 0 of 3 owners online and needs 2. Missing: n202 (no heartbeats), n302 (no Node object), n308 (no Node object). Bring these nodes online, or correct spec.nodes."
advice:
  - "Correct spec.nodes, or bring its nodes online — kubectl edit rg orders-db -n shop"
  - Repair n202 — kubectl describe node n202
look again: 15s
