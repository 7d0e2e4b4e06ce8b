steps:
  - write group record: "GroupDeleted: claim released"
    epoch: 1
    owners: "n202, n208, n214"
    claim: released n202 in boot-1 because GroupDeleted
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "n202, epoch 1"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: FALSE Deleting — the group is being deleted; what runs keeps running without it
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: FALSE Deleting — the group is being deleted; what runs keeps running without it
  Exclusive: UNKNOWN Deleting — the group is being deleted; what runs keeps running without it
  Suspended: FALSE Deleting — the group is being deleted; what runs keeps running without it
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE Paused — spec.run is not Always: nothing is moved"
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start: Deleting — the group is being deleted"
look again: on the next event
