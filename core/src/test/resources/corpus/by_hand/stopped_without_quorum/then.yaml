steps:
  - write group record: "Released: The group released its claim on n202 because spec.run is Stopped (Stopped)."
    epoch: 1
    owners: "n202, n208, n214"
    claim: released n202 in boot-1 because Stopped
    instances:
      - "db-0 on n202, epoch 1, admitted"
verdict: "NO — The group has 1 of 3 owners online and needs 2. Missing: n208 (no heartbeats), n214 (no heartbeats)."
active: "n202, epoch 1"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: "FALSE VotesMissing — The group has 1 of 3 owners online and needs 2. Missing: n208 (no heartbeats), n214 (no heartbeats)."
  Quorate: "FALSE VotesMissing — The group has 1 of 3 owners online and needs 2. Missing: n208 (no heartbeats), n214 (no heartbeats)."
  Active: TRUE InstancesReady — db-0 is ready on n202.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: "FALSE Frozen — Quorum is lost, but spec.quorum.onLoss is Freeze: running pods keep running, and nothing is started or moved."
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE Stopped — The group does not fail over because spec.run is not Always.
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "missing, IMPOSSIBLE NodeSilent — Node n208 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
  n214: "missing, IMPOSSIBLE NodeSilent — Node n214 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
not done:
  - "Start: Stopped — spec.run is Stopped. There is no proof yet that db-0 stopped."
advice:
  - Let the group run and fail over again — kubectl quorate resume orders-db -n shop
  - Repair n208 — kubectl describe node n208
  - Repair n214 — kubectl describe node n214
look again: on the next event
