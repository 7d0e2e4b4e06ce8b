steps:
  - write group record: "Adopt: Claiming n208 without a restart under epoch 1 because a pod that never passed the scheduling gate is already running (RunsAlready)."
    epoch: 1
    owners: "n202, n208, n214"
    claim: held n208 in boot-1 because RunsAlready
    instances:
      - "db-0 on n208, epoch 1, admitted"
    history:
      - 1 Adopt to n208 because RunsAlready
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
  n208: "counted, IMPOSSIBLE Cordoned — Node n208 is cordoned: it counts toward quorum, but the group does not start there."
  n214: "counted, READY Eligible"
in doubt:
  - "db-0 on n208, settled by StopProof, NodeFenced, OutOfService, Attested"
advice:
  - Let n208 take pods again — kubectl uncordon n208
look again: 15s
