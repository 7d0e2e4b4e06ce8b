steps:
  - write node record n1: the node is no longer an owner
    is: up in boot-1
  - write group record: "OwnersChanged: The group's owners are now n2, n3, n4, because n1 does not satisfy all of the pod's preferences."
    epoch: 0
    owners: "n2, n3, n4"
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
  ReadyToFailOver: FALSE NotActive — The group starts next on n1.
  OwnersSelected: FALSE ReplacementPending — Owner n1 does not satisfy all of the pod's preferences; n2 does not satisfy all of the pod's preferences; n3 does not satisfy all of the pod's preferences. The owners are being changed.
votes:
  n1: "counted, READY Eligible"
  n2: "counted, READY Eligible"
  n3: "counted, READY Eligible"
look again: 15s
