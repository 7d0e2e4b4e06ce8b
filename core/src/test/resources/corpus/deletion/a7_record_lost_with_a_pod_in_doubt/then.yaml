steps:
  - write group record: "Rebuilt: there is no group record, and there has been epoch 3"
    epoch: 3
    owners: "n202, n208, n214"
    claim: held n202 in boot-1 because Rebuilt
    instances:
      - "db-0 on n202, epoch 3, admitted"
    history:
      - 3 Rebuild to n202 because Rebuilt
verdict: "YES — 2 of 3 owners online, 2 needed; missing: n202 (Lease silent)"
active: "nowhere, epoch 3"
resources: []
conditions:
  Ready: FALSE Deleting — the group is being deleted; what runs keeps running without it
  Quorate: "TRUE Majority — 2 of 3 owners online, 2 needed; missing: n202 (Lease silent)"
  Active: FALSE Deleting — the group is being deleted; what runs keeps running without it
  Exclusive: UNKNOWN Deleting — the group is being deleted; what runs keeps running without it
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
