steps:
  - write group record: "GroupDeleted: claim released"
    epoch: 0
    owners: "n202, n208, n214"
    claim: none
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "nowhere, epoch 0"
resources:
  - "main: db-0 InDoubt"
conditions:
  Ready: FALSE Deleting — the group is being deleted; what runs keeps running without it
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: FALSE Deleting — the group is being deleted; what runs keeps running without it
  Exclusive: "FALSE NotGated — db-0 on n208 never passed the gate and may run; it is adopted where it runs once it is alone on an online owner, else delete it"
  Suspended: FALSE Deleting — the group is being deleted; what runs keeps running without it
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-0 on n208, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start: Deleting — the group is being deleted"
look again: 15s
