steps: []
verdict: "YES — 2 of 3 owners online, 2 needed; missing: n202 (no Lease renewal seen yet)"
active: "nowhere, epoch 0"
resources:
  - "main: db-0 InDoubt"
conditions:
  Ready: "FALSE NotGated — nothing is started beside db-0 on n202, which never passed the gate"
  Quorate: "TRUE Majority — 2 of 3 owners online, 2 needed; missing: n202 (no Lease renewal seen yet)"
  Active: "FALSE NotGated — nothing is started beside db-0 on n202, which never passed the gate"
  Exclusive: "FALSE NotGated — db-0 on n202 never passed the gate and may run; it is adopted where it runs once it is alone on an online owner, else delete it"
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "missing, IMPOSSIBLE Unproven — no Lease renewal seen yet; boot id boot-1"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-0 on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start: NotGated — nothing is started beside db-0 on n202, which never passed the gate"
  - "Start on n202: Unproven — no Lease renewal seen yet; boot id boot-1"
look again: 15s
