steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "nowhere, epoch 0"
resources:
  - "db: db-0 InDoubt"
  - "exporter: exporter-0 InDoubt"
conditions:
  Ready: "FALSE Contradiction — db-0 on n202, exporter-0 on n208 never passed the scheduling gate and may be running where the group is not allowed to run. Delete each such pod with `kubectl -n shop delete pod db-0 exporter-0`."
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: "FALSE NotGated — Nothing is started alongside db-0 on n202, exporter-0 on n208, which never passed the scheduling gate."
  Exclusive: "FALSE NotGated — db-0 on n202, exporter-0 on n208 never passed the scheduling gate and may be running. The group adopts such a pod in place once it is the only instance and runs on an online owner. Otherwise, delete the pod."
  Suspended: FALSE Quorate
  Stalled: "TRUE Contradiction — db-0 on n202, exporter-0 on n208 never passed the scheduling gate and may be running where the group is not allowed to run. Delete each such pod with `kubectl -n shop delete pod db-0 exporter-0`."
  ReadyToFailOver: FALSE NotActive — The group starts next on n202.
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-0 on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
  - "exporter-0 on n208, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start: NotGated — Nothing is started alongside db-0 on n202, exporter-0 on n208, which never passed the scheduling gate."
advice:
  - Stop what never passed the gate — kubectl -n shop delete pod db-0 exporter-0
look again: 15s
