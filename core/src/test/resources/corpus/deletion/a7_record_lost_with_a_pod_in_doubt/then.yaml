steps:
  - write group record: "Rebuilt: The group's record was rebuilt because it was missing, although the group had reached epoch 3."
    epoch: 3
    owners: "n202, n208, n214"
    claim: held n202 in boot-1 because Rebuilt
    instances:
      - "db-0 on n202, epoch 3, admitted"
    history:
      - 3 Rebuild to n202 because Rebuilt
verdict: "YES — The group has 2 of 3 owners online and needs 2. Missing: n202 (no heartbeats)."
active: "nowhere, epoch 3"
resources: []
conditions:
  Ready: FALSE Deleting — The group is being deleted. Running pods keep running without it.
  Quorate: "TRUE Majority — The group has 2 of 3 owners online and needs 2. Missing: n202 (no heartbeats)."
  Active: FALSE Deleting — The group is being deleted. Running pods keep running without it.
  Exclusive: UNKNOWN Deleting — The group is being deleted. Running pods keep running without it.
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
