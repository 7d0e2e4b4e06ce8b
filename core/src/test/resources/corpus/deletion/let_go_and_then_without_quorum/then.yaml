steps:
  - write node record n202: GroupDeleted
    is: up in boot-1
  - write node record n208: GroupDeleted
    is: down in boot-1
  - write node record n214: GroupDeleted
    is: down in boot-1
verdict: "NO — The group has 1 of 3 owners online and needs 2. Missing: n208 (no heartbeats), n214 (no heartbeats)."
active: "nowhere, epoch 1"
resources: []
conditions:
  Ready: "FALSE VotesMissing — The group has 1 of 3 owners online and needs 2. Missing: n208 (no heartbeats), n214 (no heartbeats)."
  Quorate: "FALSE VotesMissing — The group has 1 of 3 owners online and needs 2. Missing: n208 (no heartbeats), n214 (no heartbeats)."
  Active: FALSE Deleting — The group is being deleted. Running pods keep running without it.
  Exclusive: UNKNOWN Deleting — The group is being deleted. Running pods keep running without it.
  Suspended: FALSE Deleting — The group is being deleted. Running pods keep running without it.
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, READY Eligible"
  n208: "missing, IMPOSSIBLE NodeSilent — Node n208 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
  n214: "missing, IMPOSSIBLE NodeSilent — Node n214 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
not done:
  - "Start: Deleting — The group is being deleted."
advice:
  - Repair n208 — kubectl describe node n208
  - Repair n214 — kubectl describe node n214
look again: 15s
