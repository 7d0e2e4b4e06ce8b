steps:
  - write group record: "Created: The group's record was created."
    epoch: 0
    owners: "n2, n1, n3"
    claim: none
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "nowhere, epoch 0"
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
  OwnersSelected: FALSE ReplacementPending — The owners are being changed.
votes:
  n2: "counted, READY Eligible"
  n1: "counted, READY Eligible"
  n3: "counted, READY Eligible"
look again: 15s
