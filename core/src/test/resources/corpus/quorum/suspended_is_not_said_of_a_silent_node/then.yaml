steps:
  - write group record: "Deletion: db-0 on n202 is being deleted but is not proven stopped yet."
    epoch: 1
    owners: "n202, n208, n214"
    claim: released n202 in boot-1 because QuorumLost
    instances:
      - "db-0 on n202, epoch 1, stopping in boot-1"
verdict: "NO — The group has 0 of 3 owners online and needs 2. Missing: n202 (no heartbeats), n208 (no heartbeats), n214 (no heartbeats)."
active: "nowhere, epoch 1"
resources:
  - "main: db-0 InDoubt"
conditions:
  Ready: "FALSE VotesMissing — The group has 0 of 3 owners online and needs 2. Missing: n202 (no heartbeats), n208 (no heartbeats), n214 (no heartbeats)."
  Quorate: "FALSE VotesMissing — The group has 0 of 3 owners online and needs 2. Missing: n202 (no heartbeats), n208 (no heartbeats), n214 (no heartbeats)."
  Active: "FALSE Suspended — Quorum is lost. The group has 0 of 3 owners online and needs 2. Missing: n202 (no heartbeats), n208 (no heartbeats), n214 (no heartbeats)."
  Exclusive: FALSE EvidenceMissing — db-0 may still be running on n202 (no heartbeats).
  Suspended: "FALSE StopNotProven — db-0 on n202 may still be running. Quorum is lost, but the stop is not proven yet."
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "missing, IMPOSSIBLE NodeSilent — Node n202 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
  n208: "missing, IMPOSSIBLE NodeSilent — Node n208 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
  n214: "missing, IMPOSSIBLE NodeSilent — Node n214 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
in doubt:
  - "db-0 on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start: Waiting — Nothing starts without quorum. The group has 0 of 3 owners online and needs 2. Missing: n202 (no heartbeats), n208 (no heartbeats), n214 (no heartbeats)."
  - "Start on n202: NodeSilent — Node n202 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
  - "Start on n208: NodeSilent — Node n208 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
  - "Start on n214: NodeSilent — Node n214 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
advice:
  - Repair n202 — kubectl describe node n202
  - Repair n208 — kubectl describe node n208
  - Repair n214 — kubectl describe node n214
look again: 15s
