steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "nowhere, epoch 0"
resources:
  - "main: db-a InDoubt"
conditions:
  Ready: "FALSE Contradiction — db-a on n208, db-b on n208 never passed the scheduling gate and may be running where the group is not allowed to run. Delete each such pod with `kubectl -n shop delete pod db-a db-b`."
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: "FALSE NotGated — Nothing is started alongside db-a on n208, db-b on n208, which never passed the scheduling gate."
  Exclusive: "FALSE NotGated — db-a on n208, db-b on n208 never passed the scheduling gate and may be running. The group adopts such a pod in place once it is the only instance and runs on an online owner. Otherwise, delete the pod."
  Suspended: FALSE Quorate
  Stalled: "TRUE Contradiction — db-a on n208, db-b on n208 never passed the scheduling gate and may be running where the group is not allowed to run. Delete each such pod with `kubectl -n shop delete pod db-a db-b`."
  ReadyToFailOver: FALSE NotActive — The group starts next on n202.
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-a on n208, settled by StopProof, NodeFenced, OutOfService, Attested"
  - "db-b on n208, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start: NotGated — Nothing is started alongside db-a on n208, db-b on n208, which never passed the scheduling gate."
advice:
  - Stop what never passed the gate — kubectl -n shop delete pod db-a db-b
look again: 15s
