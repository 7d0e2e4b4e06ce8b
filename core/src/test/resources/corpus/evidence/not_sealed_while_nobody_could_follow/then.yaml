steps: []
verdict: "YES — The group has 2 of 3 owners online and needs 2. Missing: n202 (no heartbeats)."
active: "n202, epoch 1"
resources:
  - "main: db-0 InDoubt"
conditions:
  Ready: "FALSE NoEligibleOwner — Node n202 has failed, and the group cannot start elsewhere. No owner can take over. Node n202 sends no heartbeats (Lease renewals). Its boot ID is boot-1. Node n208 is cordoned: it counts toward quorum, but the group does not start there. Node n214 is cordoned: it counts toward quorum, but the group does not start there."
  Quorate: "TRUE Majority — The group has 2 of 3 owners online and needs 2. Missing: n202 (no heartbeats)."
  Active: "UNKNOWN NodeSilent — Node n202 sends no heartbeats (Lease renewals). Node n202 was declared down at 2026-11-23T11:59:00Z. No owner can take over. Node n202 sends no heartbeats (Lease renewals). Its boot ID is boot-1. Node n208 is cordoned: it counts toward quorum, but the group does not start there. Node n214 is cordoned: it counts toward quorum, but the group does not start there."
  Exclusive: FALSE EvidenceMissing — db-0 may still be running on n202 (no heartbeats).
  Suspended: FALSE Quorate
  Stalled: "TRUE NoEligibleOwner — Node n202 has failed, and the group cannot start elsewhere. No owner can take over. Node n202 sends no heartbeats (Lease renewals). Its boot ID is boot-1. Node n208 is cordoned: it counts toward quorum, but the group does not start there. Node n214 is cordoned: it counts toward quorum, but the group does not start there."
  ReadyToFailOver: FALSE NoMargin — The group would lose quorum if n208 or n214 failed.
votes:
  n202: "missing, IMPOSSIBLE NodeSilent — Node n202 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
  n208: "counted, IMPOSSIBLE Cordoned — Node n208 is cordoned: it counts toward quorum, but the group does not start there."
  n214: "counted, IMPOSSIBLE Cordoned — Node n214 is cordoned: it counts toward quorum, but the group does not start there."
in doubt:
  - "db-0 on n202, settled by StopProof, NodeFenced, OutOfService, Attested, SelfFenced"
not done:
  - "Failover from n202: NoEligibleOwner — No owner can take over. Node n202 sends no heartbeats (Lease renewals). Its boot ID is boot-1. Node n208 is cordoned: it counts toward quorum, but the group does not start there. Node n214 is cordoned: it counts toward quorum, but the group does not start there."
advice:
  - Let n208 take pods again — kubectl uncordon n208
  - Let n214 take pods again — kubectl uncordon n214
  - Repair n202 — kubectl describe node n202
look again: 15s
