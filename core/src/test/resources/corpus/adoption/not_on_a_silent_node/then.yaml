steps:
  - write group record: "Found: db-0 may be running but never passed the scheduling gate."
    epoch: 0
    owners: "n202, n208, n214"
    claim: none
    instances:
      - "db-0 on n208, found, admitted"
verdict: "YES — The group has 2 of 3 owners online and needs 2. Missing: n208 (no heartbeats)."
active: "nowhere, epoch 0"
resources: []
conditions:
  Ready: "FALSE NotGated — Nothing is started alongside db-0 on n208, which never passed the scheduling gate."
  Quorate: "TRUE Majority — The group has 2 of 3 owners online and needs 2. Missing: n208 (no heartbeats)."
  Active: "FALSE NotGated — Nothing is started alongside db-0 on n208, which never passed the scheduling gate."
  Exclusive: "FALSE NotGated — db-0 on n208 never passed the scheduling gate and may be running. The group adopts such a pod in place once it is the only instance and runs on an online owner. Otherwise, delete the pod."
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive — The group starts next on n202.
votes:
  n202: "counted, READY Eligible"
  n208: "missing, IMPOSSIBLE NodeSilent — Node n208 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
  n214: "counted, READY Eligible"
not done:
  - "Start: NotGated — Nothing is started alongside db-0 on n208, which never passed the scheduling gate."
advice:
  - Repair n208 — kubectl describe node n208
look again: 15s
