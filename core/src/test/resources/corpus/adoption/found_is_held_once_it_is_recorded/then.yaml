steps:
  - hold db-0: the pod is running but never passed the scheduling gate
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "nowhere, epoch 0"
resources:
  - "main: db-0 InDoubt"
conditions:
  Ready: FALSE Starting — A pod is being released from the scheduling gate.
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: FALSE Starting — A pod is being released from the scheduling gate.
  Exclusive: "FALSE NotGated — db-0 on n208 never passed the scheduling gate and may be running. The group adopts such a pod in place once it is the only instance and runs on an online owner. Otherwise, delete the pod."
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive — The group starts next on n202.
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-0 on n208, settled by StopProof, NodeFenced, OutOfService, Attested"
look again: 15s
