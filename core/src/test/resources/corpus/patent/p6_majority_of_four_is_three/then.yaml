steps: []
verdict: "NO — The group has 2 of 4 owners online and needs 3. Missing: n202 (no heartbeats), n208 (no heartbeats)."
active: "nowhere, epoch 0"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: "FALSE VotesMissing — The group has 2 of 4 owners online and needs 3. Missing: n202 (no heartbeats), n208 (no heartbeats)."
  Quorate: "FALSE VotesMissing — The group has 2 of 4 owners online and needs 3. Missing: n202 (no heartbeats), n208 (no heartbeats)."
  Active: "FALSE Suspended — Quorum is lost. The group has 2 of 4 owners online and needs 3. Missing: n202 (no heartbeats), n208 (no heartbeats)."
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: "TRUE VotesMissing — Quorum is lost, and all pods are proven stopped. The group resumes automatically when quorum is restored."
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "missing, IMPOSSIBLE NodeSilent — Node n202 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
  n208: "missing, IMPOSSIBLE NodeSilent — Node n208 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
  n214: "counted, READY Eligible"
  n216: "counted, READY Eligible"
not done:
  - "Start: Waiting — Nothing starts without quorum. The group has 2 of 4 owners online and needs 3. Missing: n202 (no heartbeats), n208 (no heartbeats)."
  - "Start on n202: NodeSilent — Node n202 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
  - "Start on n208: NodeSilent — Node n208 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
advice:
  - Repair n202 — kubectl describe node n202
  - Repair n208 — kubectl describe node n208
look again: 15s
