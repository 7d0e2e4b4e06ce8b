steps:
  - write node record n2: reserving capacity for epoch 4
    is: up in boot-1
    groups:
      - shop/orders-db
    allocations:
      - shop/orders-db epoch 4 asks cpu 2
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "nowhere, epoch 3"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: FALSE Starting — db-0 is being released from the scheduling gate.
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: FALSE Starting — db-0 is being released from the scheduling gate.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive — The group starts next on n2.
votes:
  n1: "counted, IMPOSSIBLE Cordoned — Node n1 is cordoned: it counts toward quorum, but the group does not start there."
  n2: "counted, READY Eligible"
  n3: "counted, READY Eligible"
not done:
  - "Start on n1: Cordoned — Node n1 is cordoned: it counts toward quorum, but the group does not start there."
advice:
  - Let n1 take pods again — kubectl uncordon n1
look again: 15s
