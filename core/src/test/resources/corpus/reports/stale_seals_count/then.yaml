steps:
  - write group record: "Evidence: db-0 on n1 is proven stopped (evidence: SelfFenced)."
    epoch: 2
    owners: "n1, n2, n3"
    claim: released n1 in boot-1 because NodeSilent
    instances:
      - "db-0 on n1, epoch 2, stopped by SelfFenced"
    votes: "halt [db-0]"
verdict: "YES — The group has 2 of 3 owners online and needs 2. Missing: n1 (no heartbeats)."
active: "nowhere, epoch 2"
resources:
  - "main: db-0 InDoubt"
conditions:
  Ready: "FALSE EvidenceMissing — db-0 may still be running on n1 (no heartbeats). Node n1 was declared down at 2026-11-23T11:59:00Z. Once the stop is proven, the group starts on n2. No action is needed."
  Quorate: "TRUE Majority — The group has 2 of 3 owners online and needs 2. Missing: n1 (no heartbeats)."
  Active: "FALSE EvidenceMissing — db-0 may still be running on n1 (no heartbeats). Node n1 was declared down at 2026-11-23T11:59:00Z. Once the stop is proven, the group starts on n2. No action is needed."
  Exclusive: FALSE EvidenceMissing — db-0 may still be running on n1 (no heartbeats).
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive — The group starts next on n2.
votes:
  n1: "missing, IMPOSSIBLE NodeSilent — Node n1 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
  n2: "counted, READY Eligible"
  n3: "counted, READY Eligible"
in doubt:
  - "db-0 on n1, settled by StopProof, NodeFenced, OutOfService, Attested, SelfFenced"
not done:
  - "Start: EvidenceMissing — There is no proof yet that db-0 on n1 stopped."
  - "Start on n1: NodeSilent — Node n1 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
advice:
  - Repair n1 — kubectl describe node n1
look again: 15s
