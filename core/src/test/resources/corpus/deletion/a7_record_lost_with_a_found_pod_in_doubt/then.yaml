steps:
  - write group record: "Created: The group's record was created."
    epoch: 0
    owners: "n202, n208, n214"
    claim: none
verdict: "YES — The group has 2 of 3 owners online and needs 2. Missing: n202 (no heartbeats)."
active: "nowhere, epoch 0"
resources: []
conditions:
  Ready: FALSE Deleting — The group is being deleted. Running pods keep running without it.
  Quorate: "TRUE Majority — The group has 2 of 3 owners online and needs 2. Missing: n202 (no heartbeats)."
  Active: FALSE Deleting — The group is being deleted. Running pods keep running without it.
  Exclusive: "FALSE NotGated — db-0 on n202 never passed the scheduling gate and may be running. The group adopts such a pod in place once it is the only instance and runs on an online owner. Otherwise, delete the pod."
  Suspended: FALSE Deleting — The group is being deleted. Running pods keep running without it.
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "missing, IMPOSSIBLE NodeSilent — Node n202 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start: Deleting — The group is being deleted."
  - "Start on n202: NodeSilent — Node n202 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
advice:
  - Repair n202 — kubectl describe node n202
look again: 15s
