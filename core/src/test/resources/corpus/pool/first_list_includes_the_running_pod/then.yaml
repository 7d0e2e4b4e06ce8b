steps:
  - write group record: "Created: The group's record was created."
    epoch: 0
    owners: "n4, n2, n1"
    claim: none
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "nowhere, epoch 0"
resources: []
conditions:
  Ready: "FALSE NotGated — Nothing is started alongside db-0 on n4, which never passed the scheduling gate."
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: "FALSE NotGated — Nothing is started alongside db-0 on n4, which never passed the scheduling gate."
  Exclusive: "FALSE NotGated — db-0 on n4 never passed the scheduling gate and may be running. The group adopts such a pod in place once it is the only instance and runs on an online owner. Otherwise, delete the pod."
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive — The group starts next on n2.
  OwnersSelected: FALSE ReplacementPending — Owner n4 is cordoned. The owners are being changed.
votes:
  n4: "counted, IMPOSSIBLE Cordoned — Node n4 is cordoned: it counts toward quorum, but the group does not start there."
  n2: "counted, READY Eligible"
  n1: "counted, READY Eligible"
not done:
  - "Start: NotGated — Nothing is started alongside db-0 on n4, which never passed the scheduling gate."
  - "Start on n4: Cordoned — Node n4 is cordoned: it counts toward quorum, but the group does not start there."
advice:
  - Let n4 take pods again — kubectl uncordon n4
look again: 15s
