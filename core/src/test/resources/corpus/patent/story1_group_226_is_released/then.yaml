steps:
  - write group record: "Released: The group released its claim on n208 because n208 stopped responding (NodeSilent)."
    epoch: 1
    owners: "n208, n210, n212"
    claim: released n208 in boot-1 because NodeSilent
    instances:
      - "db-0 on n208, epoch 1, admitted"
verdict: "YES — The group has 2 of 3 owners online and needs 2. Missing: n208 (no heartbeats)."
active: "n208, epoch 1"
resources:
  - "main: db-0 InDoubt"
conditions:
  Ready: FALSE NodeSilent — Node n208 sends no heartbeats (Lease renewals). Node n208 was declared down at 2026-11-23T11:59:00Z.
  Quorate: "TRUE Majority — The group has 2 of 3 owners online and needs 2. Missing: n208 (no heartbeats)."
  Active: UNKNOWN NodeSilent — Node n208 sends no heartbeats (Lease renewals). Node n208 was declared down at 2026-11-23T11:59:00Z.
  Exclusive: FALSE EvidenceMissing — db-0 may still be running on n208 (no heartbeats).
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NoMargin — The group would lose quorum if n210 or n212 failed.
votes:
  n208: "missing, IMPOSSIBLE NodeSilent — Node n208 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
  n210: "counted, READY Eligible"
  n212: "counted, READY Eligible"
in doubt:
  - "db-0 on n208, settled by StopProof, NodeFenced, OutOfService, Attested"
advice:
  - Repair n208 — kubectl describe node n208
look again: 15s
