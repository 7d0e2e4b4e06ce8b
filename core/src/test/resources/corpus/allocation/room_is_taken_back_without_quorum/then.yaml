steps:
  - write group record: "GivenUp: The group skips epoch 1: it reserved capacity but claimed no node."
    epoch: 1
    owners: "n202, n208, n214"
    claim: none
verdict: "NO — The group has 1 of 3 owners online and needs 2. Missing: n208 (no heartbeats), n214 (no heartbeats)."
active: "nowhere, epoch 0"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: "FALSE VotesMissing — The group has 1 of 3 owners online and needs 2. Missing: n208 (no heartbeats), n214 (no heartbeats)."
  Quorate: "FALSE VotesMissing — The group has 1 of 3 owners online and needs 2. Missing: n208 (no heartbeats), n214 (no heartbeats)."
  Active: "FALSE Suspended — Quorum is lost. The group has 1 of 3 owners online and needs 2. Missing: n208 (no heartbeats), n214 (no heartbeats)."
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: "TRUE VotesMissing — Quorum is lost, and all pods are proven stopped. The group resumes automatically when quorum is restored."
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, READY Eligible"
  n208: "missing, IMPOSSIBLE NodeSilent — Node n208 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
  n214: "missing, IMPOSSIBLE NodeSilent — Node n214 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
not done:
  - "Start: Waiting — Nothing starts without quorum. The group has 1 of 3 owners online and needs 2. Missing: n208 (no heartbeats), n214 (no heartbeats)."
advice:
  - Repair n208 — kubectl describe node n208
  - Repair n214 — kubectl describe node n214
look again: 15s
