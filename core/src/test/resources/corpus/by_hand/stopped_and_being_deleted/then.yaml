steps:
  - write node record n202: GroupDeleted
    is: up in boot-1
  - write node record n208: GroupDeleted
    is: up in boot-1
  - write node record n214: GroupDeleted
    is: up in boot-1
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "nowhere, epoch 1"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: FALSE Deleting — The group is being deleted. Running pods keep running without it.
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: FALSE Deleting — The group is being deleted. Running pods keep running without it.
  Exclusive: UNKNOWN Deleting — The group is being deleted. Running pods keep running without it.
  Suspended: FALSE Deleting — The group is being deleted. Running pods keep running without it.
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start: Deleting — The group is being deleted."
advice:
  - Let the group run and fail over again — kubectl quorate resume orders-db -n shop
look again: on the next event
