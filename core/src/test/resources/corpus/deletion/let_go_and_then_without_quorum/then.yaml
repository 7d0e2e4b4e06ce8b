steps:
  - write node record n202: GroupDeleted
    is: up in boot-1
  - write node record n208: GroupDeleted
    is: down in boot-1
  - write node record n214: GroupDeleted
    is: down in boot-1
verdict: "NO — 1 of 3 owners online, 2 needed; missing: n208 (Lease silent), n214 (Lease silent)"
active: "nowhere, epoch 1"
resources: []
conditions:
  Ready: "FALSE VotesMissing — 1 of 3 owners online, 2 needed; missing: n208 (Lease silent), n214 (Lease silent)"
  Quorate: "FALSE VotesMissing — 1 of 3 owners online, 2 needed; missing: n208 (Lease silent), n214 (Lease silent)"
  Active: FALSE Deleting — the group is being deleted; what runs keeps running without it
  Exclusive: UNKNOWN Deleting — the group is being deleted; what runs keeps running without it
  Suspended: FALSE Deleting — the group is being deleted; what runs keeps running without it
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, READY Eligible"
  n208: "missing, IMPOSSIBLE NodeSilent — Lease silent; boot id boot-1"
  n214: "missing, IMPOSSIBLE NodeSilent — Lease silent; boot id boot-1"
not done:
  - "Start: Deleting — the group is being deleted"
look again: 15s
