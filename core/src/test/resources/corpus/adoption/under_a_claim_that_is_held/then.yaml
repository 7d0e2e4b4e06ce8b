steps:
  - write group record: "Released: The group released its claim on n208 because a pod that never passed the scheduling gate is already running (RunsAlready)."
    epoch: 1
    owners: "n202, n208, n214"
    claim: released n208 in boot-1 because RunsAlready
    instances:
      - "db-0 on n208, found, admitted"
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n208, epoch 1"
resources:
  - "main: db-0 InDoubt"
conditions:
  Ready: FALSE EvidenceMissing — db-0 may still be running on n208 (online).
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: FALSE EvidenceMissing — db-0 may still be running on n208 (online).
  Exclusive: "FALSE NotGated — db-0 on n208 never passed the scheduling gate and may be running. The group adopts such a pod in place once it is the only instance and runs on an online owner. Otherwise, delete the pod."
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NoFencing — If n208 failed, an administrator would have to confirm that it is powered off. Create a FencingMethod that selects the node."
votes:
  n202: "counted, READY Eligible"
  n208: "counted, ACTIVE Claimed"
  n214: "counted, READY Eligible"
in doubt:
  - "db-0 on n208, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Failback to n202: FailbackNever — spec.failback.policy is Never."
advice:
  - Check which nodes can be fenced — kubectl get fencingmethods -o wide
look again: 15s
