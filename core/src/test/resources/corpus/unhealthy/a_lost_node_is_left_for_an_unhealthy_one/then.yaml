steps:
  - write group record: "Released: The group released its claim on n1 because n1 stopped responding (NodeSilent)."
    epoch: 3
    owners: "n1, n2, n3"
    claim: released n1 in boot-1 because NodeSilent
    instances:
      - "db-0 on n1, epoch 3, admitted"
verdict: "YES — The group has 2 of 3 owners online and needs 2. Missing: n1 (no heartbeats)."
active: "n1, epoch 3"
resources:
  - "main: db-0 InDoubt"
conditions:
  Ready: FALSE NodeSilent — Node n1 sends no heartbeats (Lease renewals). Node n1 was declared down at 2026-11-23T11:59:00Z.
  Quorate: "TRUE Majority — The group has 2 of 3 owners online and needs 2. Missing: n1 (no heartbeats)."
  Active: UNKNOWN NodeSilent — Node n1 sends no heartbeats (Lease renewals). Node n1 was declared down at 2026-11-23T11:59:00Z.
  Exclusive: FALSE EvidenceMissing — db-0 may still be running on n1 (no heartbeats).
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NoMargin — The group would lose quorum if n2 or n3 failed.
votes:
  n1: "missing, IMPOSSIBLE NodeSilent — Node n1 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
  n2: "counted, READY NodeUnhealthy — Node n2 has the condition KernelDeadlock=True."
  n3: "counted, READY NodeUnhealthy — Node n3 has the condition KernelDeadlock=True."
in doubt:
  - "db-0 on n1, settled by StopProof, NodeFenced, OutOfService, Attested"
advice:
  - Repair n2 — kubectl describe node n2
  - Repair n3 — kubectl describe node n3
  - Repair n1 — kubectl describe node n1
look again: 15s
