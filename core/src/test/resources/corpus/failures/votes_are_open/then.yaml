steps:
  - write group record: "ApplicationFailed: 3 failures of main since 2026-11-23T11:56:00Z"
    epoch: 1
    owners: "n202, n208, n214"
    claim: held n202 in boot-1 because FirstEligibleOwner
    instances:
      - "db-0 on n202, epoch 1, admitted"
    failures:
      - "main on n202: 3 since 2026-11-23T11:56:00Z"
verdict: "OPEN — 1 of 3 owners online, 2 needed; missing: n208 (not Ready, for less than the grace period), n214 (not Ready, for less than the grace period)"
active: "n202, epoch 1"
resources:
  - "main: db-0 Starting"
conditions:
  Ready: "FALSE InstanceNotReady — db-0 on n202 is not ready; it stays there: a Relocation moves it, or spec.failover.notReadyFor"
  Quorate: "UNKNOWN VotesUndecided — 1 of 3 owners online, 2 needed; missing: n208 (not Ready, for less than the grace period), n214 (not Ready, for less than the grace period); nothing is started or stopped until that is decided"
  Active: "FALSE InstanceNotReady — db-0 on n202 is not ready; it stays there: a Relocation moves it, or spec.failover.notReadyFor"
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE VotesUndecided
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NotQuorate — 1 of 3 owners online, 2 needed; missing: n208 (not Ready, for less than the grace period), n214 (not Ready, for less than the grace period)"
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "missing, IMPOSSIBLE NotReady — not Ready, for less than the grace period; boot id boot-1"
  n214: "missing, IMPOSSIBLE NotReady — not Ready, for less than the grace period; boot id boot-1"
not done:
  - "Start: Waiting — waits for quorum: 1 of 3 owners online, 2 needed; missing: n208 (not Ready, for less than the grace period), n214 (not Ready, for less than the grace period)"
look again: 15s
