steps: []
verdict: "OPEN — The group has 1 of 3 owners online and needs 2. Missing: n208 (no heartbeats), n214 (no heartbeats)."
active: "n202, epoch 1"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: TRUE Active — The group is active on n202 under epoch 1.
  Quorate: "UNKNOWN VotesUndecided — The group has 1 of 3 owners online and needs 2. Missing: n208 (no heartbeats), n214 (no heartbeats). The instance keeps running because the agents still vote for it, but it cannot restart or move."
  Active: TRUE InstancesReady — db-0 is ready on n202.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE VotesUndecided
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NotQuorate — The group has 1 of 3 owners online and needs 2. Missing: n208 (no heartbeats), n214 (no heartbeats)."
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "missing, IMPOSSIBLE NodeSilent — Node n208 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
  n214: "missing, IMPOSSIBLE NodeSilent — Node n214 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
not done:
  - "Start: Waiting — Nothing starts without quorum. The group has 1 of 3 owners online and needs 2. Missing: n208 (no heartbeats), n214 (no heartbeats)."
advice:
  - Repair n208 — kubectl describe node n208
  - Repair n214 — kubectl describe node n214
look again: 15s
