steps:
  - write group record: "Start: Starting the group on n202 under epoch 3 because spec.run is Always again (RunAlways)."
    epoch: 3
    owners: "n202, n208, n214"
    claim: held n202 in boot-1 because RunAlways
    instances:
      - "db-0 on n202, epoch 3, admitted"
    history:
      - 3 Start from n208 to n202 because RunAlways
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "nowhere, epoch 2"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: FALSE Starting — db-0 is being released from the scheduling gate.
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: FALSE Starting — db-0 is being released from the scheduling gate.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive — The group starts next on n202.
votes:
  n202: "counted, READY Eligible"
  n208: "counted, IMPOSSIBLE NotHome — Node n208 is excluded: the group starts only on its home node n202."
  n214: "counted, IMPOSSIBLE NotHome — Node n214 is excluded: the group starts only on its home node n202."
look again: 15s
