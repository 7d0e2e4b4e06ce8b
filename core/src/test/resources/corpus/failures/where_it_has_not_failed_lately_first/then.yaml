steps:
  - write node record n208: reserving capacity for epoch 3
    is: up in boot-1
    groups:
      - shop/orders-db
    allocations:
      - shop/orders-db epoch 3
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
  ReadyToFailOver: FALSE NotActive — The group starts next on n208.
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start on n202: FailedThere — The group failed on n202 and left it at 2026-11-23T11:30:00Z. While another owner is available, it does not try n202 again before 2026-11-23T12:30:00Z."
look again: 15s
