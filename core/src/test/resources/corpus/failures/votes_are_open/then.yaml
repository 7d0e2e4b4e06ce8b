steps:
  - write group record: "ApplicationFailed: Resource main has failed 3 times on n202 since 2026-11-23T11:56:00Z."
    epoch: 1
    owners: "n202, n208, n214"
    claim: held n202 in boot-1 because FirstEligibleOwner
    instances:
      - "db-0 on n202, epoch 1, admitted"
    failures:
      - "main on n202: 3 since 2026-11-23T11:56:00Z"
verdict: "OPEN — The group has 1 of 3 owners online and needs 2. Missing: n208 (not Ready, within the grace period), n214 (not Ready, within the grace period)."
active: "n202, epoch 1"
resources:
  - "main: db-0 Starting"
conditions:
  Ready: "FALSE InstanceNotReady — db-0 on n202 is not ready. The pod stays on this node. To move it, create a Relocation or set spec.failover.notReadyFor."
  Quorate: "UNKNOWN VotesUndecided — The group has 1 of 3 owners online and needs 2. Missing: n208 (not Ready, within the grace period), n214 (not Ready, within the grace period). Nothing is started or stopped until it is clear whether the group has quorum."
  Active: "FALSE InstanceNotReady — db-0 on n202 is not ready. The pod stays on this node. To move it, create a Relocation or set spec.failover.notReadyFor."
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE VotesUndecided
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NotQuorate — The group has 1 of 3 owners online and needs 2. Missing: n208 (not Ready, within the grace period), n214 (not Ready, within the grace period)."
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "missing, IMPOSSIBLE NotReady — Node n208 is not Ready, but its grace period has not expired yet. Its boot ID is boot-1."
  n214: "missing, IMPOSSIBLE NotReady — Node n214 is not Ready, but its grace period has not expired yet. Its boot ID is boot-1."
not done:
  - "Start: Waiting — Nothing starts without quorum. The group has 1 of 3 owners online and needs 2. Missing: n208 (not Ready, within the grace period), n214 (not Ready, within the grace period)."
advice:
  - "Find out why db-0 is not ready, and fix the cause — kubectl describe pod db-0 -n shop"
  - Repair n208 — kubectl describe node n208
  - Repair n214 — kubectl describe node n214
look again: 15s
