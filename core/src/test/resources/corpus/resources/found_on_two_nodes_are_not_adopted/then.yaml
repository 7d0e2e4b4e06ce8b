steps: []
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "nowhere, epoch 0"
resources:
  - "db: db-0 InDoubt"
  - "exporter: exporter-0 InDoubt"
conditions:
  Ready: "FALSE Contradiction — db-0 on n202, exporter-0 on n208 never passed the gate and may run where the group may not; delete: kubectl -n shop delete pod NAME"
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: "FALSE NotGated — nothing is started beside db-0 on n202, exporter-0 on n208, which never passed the gate"
  Exclusive: "FALSE NotGated — db-0 on n202, exporter-0 on n208 never passed the gate and may run; it is adopted where it runs once it is alone on an online owner, else delete it"
  Suspended: FALSE Quorate
  Stalled: "TRUE Contradiction — db-0 on n202, exporter-0 on n208 never passed the gate and may run where the group may not; delete: kubectl -n shop delete pod NAME"
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-0 on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
  - "exporter-0 on n208, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start: NotGated — nothing is started beside db-0 on n202, exporter-0 on n208, which never passed the gate"
look again: 15s
