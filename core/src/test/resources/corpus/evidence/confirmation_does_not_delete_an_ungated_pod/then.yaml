steps: []
verdict: "YES — The group has 2 of 3 owners online and needs 2. Missing: n202 (no heartbeats)."
active: "nowhere, epoch 1"
resources:
  - "main: db-0 InDoubt"
conditions:
  Ready: "FALSE FenceNeeded — db-0 may still be running on n202 (no heartbeats). Node n202 was declared down at 2026-11-23T11:59:00Z. If n202 comes back, the pod keeps running there. To give the pod up, run `kubectl -n shop delete pod db-0 --wait=false`. Once the stop is proven, the group starts on n208."
  Quorate: "TRUE Majority — The group has 2 of 3 owners online and needs 2. Missing: n202 (no heartbeats)."
  Active: "FALSE NotGated — Nothing is started alongside db-0 on n202, which never passed the scheduling gate."
  Exclusive: "FALSE NotGated — db-0 on n202 never passed the scheduling gate and may be running. The group adopts such a pod in place once it is the only instance and runs on an online owner. Otherwise, delete the pod."
  Suspended: FALSE Quorate
  Stalled: "TRUE FenceNeeded — db-0 may still be running on n202 (no heartbeats). Node n202 was declared down at 2026-11-23T11:59:00Z. If n202 comes back, the pod keeps running there. To give the pod up, run `kubectl -n shop delete pod db-0 --wait=false`. Once the stop is proven, the group starts on n208."
  ReadyToFailOver: FALSE NotActive — The group starts next on n208.
votes:
  n202: "missing, IMPOSSIBLE NodeSilent — Node n202 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-0 on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start: NotGated — Nothing is started alongside db-0 on n202, which never passed the scheduling gate."
  - "Start on n202: NodeSilent — Node n202 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
advice:
  - Give up db-0 — kubectl -n shop delete pod db-0 --wait=false
  - Repair n202 — kubectl describe node n202
look again: 15s
