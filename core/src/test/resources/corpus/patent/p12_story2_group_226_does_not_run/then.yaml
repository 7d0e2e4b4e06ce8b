steps:
  - write group record: "Released: The group released its claim on n208 because quorum was lost (QuorumLost)."
    epoch: 1
    owners: "n208, n210, n212"
    claim: released n208 in boot-1 because QuorumLost
    instances:
      - "db-0 on n208, epoch 1, admitted"
verdict: "NO — The group has 1 of 3 owners online and needs 2. Missing: n210 (no heartbeats), n212 (no heartbeats)."
active: "n208, epoch 1"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: "FALSE VotesMissing — The group has 1 of 3 owners online and needs 2. Missing: n210 (no heartbeats), n212 (no heartbeats)."
  Quorate: "FALSE VotesMissing — The group has 1 of 3 owners online and needs 2. Missing: n210 (no heartbeats), n212 (no heartbeats)."
  Active: TRUE InstancesReady — db-0 is ready on n208.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: "FALSE StopNotProven — db-0 on n208 may still be running. Quorum is lost, but the stop is not proven yet."
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NotQuorate — The group has 1 of 3 owners online and needs 2. Missing: n210 (no heartbeats), n212 (no heartbeats)."
votes:
  n208: "counted, ACTIVE Claimed"
  n210: "missing, IMPOSSIBLE NodeSilent — Node n210 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
  n212: "missing, IMPOSSIBLE NodeSilent — Node n212 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
not done:
  - "Start: Waiting — Nothing starts without quorum. The group has 1 of 3 owners online and needs 2. Missing: n210 (no heartbeats), n212 (no heartbeats)."
advice:
  - Repair n210 — kubectl describe node n210
  - Repair n212 — kubectl describe node n212
look again: 15s
