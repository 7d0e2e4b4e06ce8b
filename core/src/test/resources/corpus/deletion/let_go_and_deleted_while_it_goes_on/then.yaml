steps:
  - write node record n202: GroupDeleted
    is: up in boot-1
  - write node record n208: GroupDeleted
    is: up in boot-1
  - write node record n214: GroupDeleted
    is: up in boot-1
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "nowhere, epoch 3"
resources: []
conditions:
  Ready: FALSE Deleting — the group is being deleted; what runs keeps running without it
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: FALSE Deleting — the group is being deleted; what runs keeps running without it
  Exclusive: UNKNOWN Deleting — the group is being deleted; what runs keeps running without it
  Suspended: FALSE Deleting — the group is being deleted; what runs keeps running without it
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start: Deleting — the group is being deleted"
look again: 15s
