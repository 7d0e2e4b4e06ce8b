steps:
  - write group record: "Contradicted: db-0 on n202 had been recorded as stopped but may still be running. New proof of the stop is needed."
    epoch: 1
    owners: "n202, n208, n214"
    claim: released n202 in boot-1 because NodeMissing
    instances:
      - "db-0 on n202, epoch 1, stopping in boot-1"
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
  ReadyToFailOver: FALSE NotActive — The group starts next on n202.
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
look again: 15s
