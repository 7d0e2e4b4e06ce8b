steps:
  - write group record: "Released: The group released its claim on n202 because quorum was lost (QuorumLost)."
    epoch: 1
    owners: "n202, n208, n214"
    claim: released n202 in boot-1 because QuorumLost
    instances:
      - "db-0 on n202, epoch 1, admitted"
verdict: "NO — The group has 2 of 3 owners online and needs 3. Missing: n214 (no heartbeats)."
active: "n202, epoch 1"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: "FALSE VotesMissing — The group has 2 of 3 owners online and needs 3. Missing: n214 (no heartbeats)."
  Quorate: "FALSE VotesMissing — The group has 2 of 3 owners online and needs 3. Missing: n214 (no heartbeats)."
  Active: TRUE InstancesReady — db-0 is ready on n202.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: "FALSE StopNotProven — db-0 on n202 may still be running. Quorum is lost, but the stop is not proven yet."
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NotQuorate — The group has 2 of 3 owners online and needs 3. Missing: n214 (no heartbeats)."
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "missing, IMPOSSIBLE NodeSilent — Node n214 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
not done:
  - "Start: Waiting — Nothing starts without quorum. The group has 2 of 3 owners online and needs 3. Missing: n214 (no heartbeats)."
advice:
  - Repair n214 — kubectl describe node n214
look again: 15s
