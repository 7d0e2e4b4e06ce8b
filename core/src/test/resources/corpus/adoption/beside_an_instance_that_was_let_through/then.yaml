steps: []
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "n202, epoch 3"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: "FALSE Contradiction — db-x on n208 never passed the gate and may run where the group may not; delete: kubectl -n shop delete pod NAME"
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: TRUE InstancesReady — db-0 is ready on n202
  Exclusive: "FALSE NotGated — db-x on n208 never passed the gate and may run; it is adopted where it runs once it is alone on an online owner, else delete it"
  Suspended: FALSE Quorate
  Stalled: "TRUE Contradiction — db-x on n208 never passed the gate and may run where the group may not; delete: kubectl -n shop delete pod NAME"
  ReadyToFailOver: "FALSE NoFencing — if n202 were lost, only a person could say that it is off: declare a FencingMethod that selects it"
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-x on n208, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start: NotGated — nothing is started beside db-x on n208, which never passed the gate"
look again: 15s
