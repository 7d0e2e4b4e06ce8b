steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n202, epoch 3"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: FALSE Contradiction — db-x on n208 never passed the scheduling gate and may be running where the group is not allowed to run. Delete each such pod with `kubectl -n shop delete pod db-x`.
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: TRUE InstancesReady — db-0 is ready on n202.
  Exclusive: "FALSE NotGated — db-x on n208 never passed the scheduling gate and may be running. The group adopts such a pod in place once it is the only instance and runs on an online owner. Otherwise, delete the pod."
  Suspended: FALSE Quorate
  Stalled: TRUE Contradiction — db-x on n208 never passed the scheduling gate and may be running where the group is not allowed to run. Delete each such pod with `kubectl -n shop delete pod db-x`.
  ReadyToFailOver: "FALSE NoFencing — If n202 failed, an administrator would have to confirm that it is powered off. Create a FencingMethod that selects the node."
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-x on n208, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start: NotGated — Nothing is started alongside db-x on n208, which never passed the scheduling gate."
advice:
  - Stop what never passed the gate — kubectl -n shop delete pod db-x
  - Check which nodes can be fenced — kubectl get fencingmethods -o wide
look again: 15s
