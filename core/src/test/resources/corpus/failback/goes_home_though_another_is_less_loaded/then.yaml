steps:
  - write group record: "Failback: Failing back from n208 to n202 under epoch 3 because an owner earlier in spec.nodes became available (Failback)."
    epoch: 3
    owners: "n202, n208, n214"
    claim: held n202 in boot-1 because Failback
    instances:
      - "db-0/b on n202, epoch 3, admitted"
    history:
      - "3 Failback from n208 to n202 because Failback, proven by StopProof"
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
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
look again: 15s
