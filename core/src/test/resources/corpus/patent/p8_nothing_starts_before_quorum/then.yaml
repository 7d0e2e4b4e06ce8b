steps: []
verdict: "NO — The group has 1 of 3 owners online and needs 2. Missing: n208 (no heartbeats), n214 (no Node object)."
active: "nowhere, epoch 0"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: "FALSE VotesMissing — The group has 1 of 3 owners online and needs 2. Missing: n208 (no heartbeats), n214 (no Node object)."
  Quorate: "FALSE VotesMissing — The group has 1 of 3 owners online and needs 2. Missing: n208 (no heartbeats), n214 (no Node object)."
  Active: "FALSE Suspended — Quorum is lost. The group has 1 of 3 owners online and needs 2. Missing: n208 (no heartbeats), n214 (no Node object)."
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: "TRUE VotesMissing — Quorum is lost, and all pods are proven stopped. The group resumes automatically when quorum is restored."
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, READY Eligible"
  n208: "missing, IMPOSSIBLE NodeSilent — Node n208 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
  n214: "missing, IMPOSSIBLE NodeMissing — Node n214 does not exist."
not done:
  - "Start: Waiting — Nothing starts without quorum. The group has 1 of 3 owners online and needs 2. Missing: n208 (no heartbeats), n214 (no Node object)."
advice:
  - Repair n208 — kubectl describe node n208
  - Replace n214 with a node that exists — kubectl edit rg orders-db -n shop
look again: 15s
