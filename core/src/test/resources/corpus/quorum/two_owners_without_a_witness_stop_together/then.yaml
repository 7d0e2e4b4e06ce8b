steps:
  - write group record: "Released: The group released its claim on n202 because quorum was lost (QuorumLost)."
    epoch: 1
    owners: "n202, n208"
    claim: released n202 in boot-1 because QuorumLost
    instances:
      - "db-0 on n202, epoch 1, admitted"
verdict: "NO — The group has 1 of 2 owners online and needs 2. Missing: n208 (no heartbeats)."
active: "n202, epoch 1"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: "FALSE VotesMissing — The group has 1 of 2 owners online and needs 2. Missing: n208 (no heartbeats). A group of two nodes needs both. Add a third node to spec.nodes or spec.quorum.voters, or set spec.quorum.witness to ControlPlane, or spec.quorum.rule to AtLeastOne."
  Quorate: "FALSE VotesMissing — The group has 1 of 2 owners online and needs 2. Missing: n208 (no heartbeats). A group of two nodes needs both. Add a third node to spec.nodes or spec.quorum.voters, or set spec.quorum.witness to ControlPlane, or spec.quorum.rule to AtLeastOne."
  Active: TRUE InstancesReady — db-0 is ready on n202.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: "FALSE StopNotProven — db-0 on n202 may still be running. Quorum is lost, but the stop is not proven yet."
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NotQuorate — The group has 1 of 2 owners online and needs 2. Missing: n208 (no heartbeats)."
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "missing, IMPOSSIBLE NodeSilent — Node n208 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
not done:
  - "Start: Waiting — Nothing starts without quorum. The group has 1 of 2 owners online and needs 2. Missing: n208 (no heartbeats)."
advice:
  - Repair n208 — kubectl describe node n208
look again: 15s
