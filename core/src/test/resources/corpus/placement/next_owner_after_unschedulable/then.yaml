steps:
  - write group record: "Failover: Failing over from n202 to n208 under epoch 2 because a pod could not be scheduled on n202 (Unschedulable)."
    epoch: 2
    owners: "n202, n208, n214"
    claim: held n208 in boot-1 because Unschedulable
    instances:
      - "db-0/b on n208, epoch 2, admitted"
    avoided:
      - "n202 until 2026-11-23T12:04:00Z, Unschedulable"
    history:
      - "2 Failover from n202 to n208 because Unschedulable, proven by NeverBound"
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "nowhere, epoch 1"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: FALSE Starting — db-0 is being released from the scheduling gate.
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: FALSE Starting — db-0 is being released from the scheduling gate.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive — The group starts next on n208.
votes:
  n202: "counted, DELAYED Avoided — Node n202 is avoided until 2026-11-23T12:04:00Z (Unschedulable)."
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start on n202: Avoided — Node n202 is avoided until 2026-11-23T12:04:00Z (Unschedulable)."
advice:
  - "Once the cause of the failures is fixed, try n202 again — kubectl quorate move orders-db -n shop --to n202"
look again: 15s
