steps:
  - write group record: "Released: The group released its claim on n202 because quorum was lost (QuorumLost)."
    epoch: 1
    owners: "n202, n208"
    claim: released n202 in boot-1 because QuorumLost
    instances:
      - "db-0 on n202, epoch 1, admitted"
verdict: "NO — The group has 0 of 2 owners online and needs 1. Missing: n202 (no heartbeats), n208 (no heartbeats)."
active: "n202, epoch 1"
resources:
  - "main: db-0 InDoubt"
conditions:
  Ready: "FALSE VotesMissing — The group has 0 of 2 owners online and needs 1. Missing: n202 (no heartbeats), n208 (no heartbeats)."
  Quorate: "FALSE VotesMissing — The group has 0 of 2 owners online and needs 1. Missing: n202 (no heartbeats), n208 (no heartbeats)."
  Active: UNKNOWN NodeSilent — Node n202 sends no heartbeats (Lease renewals). Node n202 was declared down at 2026-11-23T11:59:00Z.
  Exclusive: FALSE EvidenceMissing — db-0 may still be running on n202 (no heartbeats).
  Suspended: "FALSE StopNotProven — db-0 on n202 may still be running. Quorum is lost, but the stop is not proven yet."
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NotQuorate — The group has 0 of 2 owners online and needs 1. Missing: n202 (no heartbeats), n208 (no heartbeats)."
votes:
  n202: "missing, IMPOSSIBLE NodeSilent — Node n202 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
  n208: "missing, IMPOSSIBLE NodeSilent — Node n208 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
in doubt:
  - "db-0 on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start: Waiting — Nothing starts without quorum. The group has 0 of 2 owners online and needs 1. Missing: n202 (no heartbeats), n208 (no heartbeats)."
advice:
  - Repair n202 — kubectl describe node n202
  - Repair n208 — kubectl describe node n208
look again: 15s
