steps:
  - write group record: "Failover: Failing over from n208 to n210 under epoch 2 because n208 stopped responding (NodeSilent)."
    epoch: 2
    owners: "n208, n210, n212"
    claim: held n210 in boot-1 because NodeSilent
    instances:
      - "db-0/b on n210, epoch 2, admitted"
    history:
      - "2 Failover from n208 to n210 because NodeSilent, proven by OutOfService"
verdict: "YES — The group has 2 of 3 owners online and needs 2. Missing: n208 (no heartbeats)."
active: "nowhere, epoch 1"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: FALSE Starting — db-0 is being released from the scheduling gate.
  Quorate: "TRUE Majority — The group has 2 of 3 owners online and needs 2. Missing: n208 (no heartbeats)."
  Active: FALSE Starting — db-0 is being released from the scheduling gate.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive — The group starts next on n210.
votes:
  n208: "missing, IMPOSSIBLE NodeSilent — Node n208 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
  n210: "counted, READY Eligible"
  n212: "counted, READY Eligible"
not done:
  - "Start on n208: NodeSilent — Node n208 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
advice:
  - Repair n208 — kubectl describe node n208
look again: 15s
