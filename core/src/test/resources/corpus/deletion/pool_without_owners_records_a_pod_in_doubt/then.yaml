steps:
  - write group record: "Created: The group's record was created."
    epoch: 0
    owners: n1
    claim: none
verdict: NO — The group has 0 of 0 owners online and needs 1.
active: "nowhere, epoch 0"
resources: []
conditions:
  Ready: FALSE VotesMissing — The group has 0 of 0 owners online and needs 1.
  Quorate: FALSE VotesMissing — The group has 0 of 0 owners online and needs 1.
  Active: FALSE Deleting — The group is being deleted. Running pods keep running without it.
  Exclusive: "FALSE NotGated — db-0 on n1 never passed the scheduling gate and may be running. The group adopts such a pod in place once it is the only instance and runs on an online owner. Otherwise, delete the pod."
  Suspended: FALSE Deleting — The group is being deleted. Running pods keep running without it.
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes: {}
not done:
  - "Start: Deleting — The group is being deleted."
look again: 15s
