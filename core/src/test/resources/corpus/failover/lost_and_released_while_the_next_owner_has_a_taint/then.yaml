steps:
  - delete db-0: "NodeSilent: the group has released its claim on n202"
verdict: "YES — The group has 2 of 3 owners online and needs 2. Missing: n202 (no heartbeats)."
active: "nowhere, epoch 1"
resources:
  - "main: db-0 InDoubt"
conditions:
  Ready: FALSE EvidenceMissing — db-0 may still be running on n202 (no heartbeats). Node n202 was declared down at 2026-11-23T11:59:00Z.
  Quorate: "TRUE Majority — The group has 2 of 3 owners online and needs 2. Missing: n202 (no heartbeats)."
  Active: FALSE EvidenceMissing — db-0 may still be running on n202 (no heartbeats). Node n202 was declared down at 2026-11-23T11:59:00Z.
  Exclusive: FALSE EvidenceMissing — db-0 may still be running on n202 (no heartbeats).
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "missing, IMPOSSIBLE NodeSilent — Node n202 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
  n208: "counted, DELAYED NotSchedulable — The group's pods cannot be scheduled on n208 (taint storage=resync:NoSchedule is not tolerated)."
  n214: "counted, IMPOSSIBLE Cordoned — Node n214 is cordoned: it counts toward quorum, but the group does not start there."
in doubt:
  - "db-0 on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start: EvidenceMissing — There is no proof yet that db-0 on n202 stopped."
  - "Start on n202: NodeSilent — Node n202 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
  - "Start on n208: NotSchedulable — The group's pods cannot be scheduled on n208 (taint storage=resync:NoSchedule is not tolerated)."
  - "Start on n214: Cordoned — Node n214 is cordoned: it counts toward quorum, but the group does not start there."
advice:
  - Let n214 take pods again — kubectl uncordon n214
  - "Make sure that n208 suits the pod, or add such a node to spec.nodes — kubectl describe node n208"
  - Repair n202 — kubectl describe node n202
look again: 15s
