steps: []
verdict: "YES — The group has 2 of 3 owners online and needs 2. Missing: n202 (no heartbeat seen yet)."
active: "nowhere, epoch 0"
resources:
  - "main: db-0 InDoubt"
conditions:
  Ready: "FALSE NotGated — Nothing is started alongside db-0 on n202, which never passed the scheduling gate."
  Quorate: "TRUE Majority — The group has 2 of 3 owners online and needs 2. Missing: n202 (no heartbeat seen yet)."
  Active: "FALSE NotGated — Nothing is started alongside db-0 on n202, which never passed the scheduling gate."
  Exclusive: "FALSE NotGated — db-0 on n202 never passed the scheduling gate and may be running. The group adopts such a pod in place once it is the only instance and runs on an online owner. Otherwise, delete the pod."
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive — The group starts next on n208.
votes:
  n202: "missing, IMPOSSIBLE Unproven — Node n202 has not sent a heartbeat (Lease renewal) since the operator began watching. Its boot ID is boot-1."
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-0 on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start: NotGated — Nothing is started alongside db-0 on n202, which never passed the scheduling gate."
  - "Start on n202: Unproven — Node n202 has not sent a heartbeat (Lease renewal) since the operator began watching. Its boot ID is boot-1."
look again: 15s
