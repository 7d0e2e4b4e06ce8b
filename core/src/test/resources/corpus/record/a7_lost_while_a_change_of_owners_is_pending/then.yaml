steps:
  - write group record: "Rebuilt: The group's record was rebuilt because it was missing, although the group had reached epoch 4."
    epoch: 4
    owners: "n202, n208, n214"
    claim: held n202 in boot-1 because Rebuilt
    instances:
      - "db-0 on n202, epoch 4, admitted"
    history:
      - 4 Rebuild to n202 because Rebuilt
verdict: "YES — The group has 2 of 3 owners online and needs 2. Missing: n214 (no heartbeats)."
active: "nowhere, epoch 4"
resources: []
conditions:
  Ready: FALSE RecordLost — db-0 on n202 may be running without an entry in the group's record.
  Quorate: "TRUE Majority — The group has 2 of 3 owners online and needs 2. Missing: n214 (no heartbeats)."
  Active: UNKNOWN RecordLost — db-0 on n202 may be running without an entry in the group's record.
  Exclusive: FALSE EvidenceMissing — db-0 on n202 may be running without an entry in the group's record.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive — The group starts next on n202.
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "missing, IMPOSSIBLE NodeSilent — Node n214 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
not done:
  - "Start: Waiting — The group waits until its record lists db-0 on n202, which may be running."
advice:
  - Repair n214 — kubectl describe node n214
look again: 15s
