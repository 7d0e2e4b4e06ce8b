steps:
  - write group record: "GroupDeleted: The group is being deleted and has released its claim."
    epoch: 1
    owners: "n202, n208, n214"
    claim: released n202 in boot-1 because GroupDeleted
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n202, epoch 1"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: FALSE Deleting — The group is being deleted. Running pods keep running without it.
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: FALSE Deleting — The group is being deleted. Running pods keep running without it.
  Exclusive: UNKNOWN Deleting — The group is being deleted. Running pods keep running without it.
  Suspended: FALSE Deleting — The group is being deleted. Running pods keep running without it.
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE Paused — The group does not fail over because spec.run is not Always.
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start: Deleting — The group is being deleted."
advice:
  - Let the group run and fail over again — kubectl quorate resume orders-db -n shop
look again: on the next event
