steps:
  - write group record: "GroupDeleted: db-0 may still run"
    epoch: 0
    owners: "n202, n208, n214"
    claim: none
    instances:
      - "db-0 on n202, found, admitted"
verdict: "YES — 2 of 3 owners online, 2 needed; missing: n202 (Lease silent)"
active: "nowhere, epoch 0"
resources: []
conditions:
  Ready: FALSE Deleting — the group is being deleted; what runs keeps running without it
  Quorate: "TRUE Majority — 2 of 3 owners online, 2 needed; missing: n202 (Lease silent)"
  Active: FALSE Deleting — the group is being deleted; what runs keeps running without it
  Exclusive: "FALSE NotGated — db-0 on n202 never passed the gate and may run; it is adopted where it runs once it is alone on an online owner, else delete it"
  Suspended: FALSE Deleting — the group is being deleted; what runs keeps running without it
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "missing, IMPOSSIBLE NodeSilent — Lease silent; boot id boot-1"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start: Deleting — the group is being deleted"
  - "Start on n202: NodeSilent — Lease silent; boot id boot-1"
look again: 15s
