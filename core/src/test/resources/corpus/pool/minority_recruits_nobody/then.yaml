steps: []
verdict: "NO — The group has 1 of 3 owners online and needs 2. Missing: n2 (no heartbeats), n3 (no heartbeats)."
active: "nowhere, epoch 3"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: "FALSE VotesMissing — The group has 1 of 3 owners online and needs 2. Missing: n2 (no heartbeats), n3 (no heartbeats)."
  Quorate: "FALSE VotesMissing — The group has 1 of 3 owners online and needs 2. Missing: n2 (no heartbeats), n3 (no heartbeats)."
  Active: "FALSE Suspended — Quorum is lost. The group has 1 of 3 owners online and needs 2. Missing: n2 (no heartbeats), n3 (no heartbeats)."
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: "TRUE VotesMissing — Quorum is lost, and all pods are proven stopped. The group resumes automatically when quorum is restored."
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
  OwnersSelected: "FALSE ReplacementPending — Owner n2 is down; n3 is down. Without quorum, only owners whose Node objects are deleted are replaced. Bring the others back, or delete the Nodes of machines that are gone for good."
votes:
  n1: "counted, READY Eligible"
  n2: "missing, IMPOSSIBLE NodeSilent — Node n2 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
  n3: "missing, IMPOSSIBLE NodeSilent — Node n3 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
not done:
  - "Start: Waiting — Nothing starts without quorum. The group has 1 of 3 owners online and needs 2. Missing: n2 (no heartbeats), n3 (no heartbeats)."
advice:
  - Repair n2 — kubectl describe node n2
  - Repair n3 — kubectl describe node n3
look again: 15s
