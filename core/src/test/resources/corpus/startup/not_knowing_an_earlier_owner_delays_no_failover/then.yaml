steps:
  - write group record: "Failover: Failing over from n202 to n214 under epoch 2 because n202 stopped responding (NodeSilent)."
    epoch: 2
    owners: "n208, n202, n214, n220, n226"
    claim: held n214 in boot-1 because NodeSilent
    instances:
      - "db-0/2 on n214, epoch 2, admitted"
    history:
      - "2 Failover from n202 to n214 because NodeSilent, proven by OutOfService"
verdict: "YES — The group has 3 of 5 owners online and needs 3. Missing: n208 (no heartbeat seen yet), n202 (no heartbeats)."
active: "nowhere, epoch 1"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: FALSE Starting — db-0 is being released from the scheduling gate.
  Quorate: "TRUE Majority — The group has 3 of 5 owners online and needs 3. Missing: n208 (no heartbeat seen yet), n202 (no heartbeats)."
  Active: FALSE Starting — db-0 is being released from the scheduling gate.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive — The group starts next on n214.
votes:
  n208: "missing, IMPOSSIBLE Unproven — Node n208 has not sent a heartbeat (Lease renewal) since the operator began watching. Its boot ID is boot-1."
  n202: "missing, IMPOSSIBLE NodeSilent — Node n202 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
  n214: "counted, READY Eligible"
  n220: "counted, READY Eligible"
  n226: "counted, READY Eligible"
not done:
  - "Start on n208: Unproven — Node n208 has not sent a heartbeat (Lease renewal) since the operator began watching. Its boot ID is boot-1."
  - "Start on n202: NodeSilent — Node n202 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
advice:
  - Repair n202 — kubectl describe node n202
look again: 1s
