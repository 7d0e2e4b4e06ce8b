steps:
  - write group record: "Located: The group's record now has the current node and boot of db-0 on n202."
    epoch: 1
    owners: "n202, n208, n214"
    claim: held n202 in boot-2 because FirstEligibleOwner
    instances:
      - "db-0 on n202, epoch 1, admitted"
verdict: "YES — The group has 2 of 3 owners online and needs 2. Missing: n214 (no heartbeats)."
active: "n202, epoch 1"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: TRUE Active — The group is active on n202 under epoch 1.
  Quorate: "TRUE Majority — The group has 2 of 3 owners online and needs 2. Missing: n214 (no heartbeats)."
  Active: TRUE InstancesReady — db-0 is ready on n202.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NoMargin — The group would lose quorum if n202 or n208 failed.
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "missing, IMPOSSIBLE NodeSilent — Node n214 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
advice:
  - Repair n214 — kubectl describe node n214
look again: on the next event
