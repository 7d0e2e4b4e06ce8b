steps:
  - write group record: "GivenUp: nothing is claimed under epoch 1"
    epoch: 1
    owners: "n202, n208, n214"
    claim: none
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "nowhere, epoch 0"
resources:
  - "data: Waiting — PersistentVolumeClaim data is Pending"
  - "db: db-0 Waiting — db starts after data (PersistentVolumeClaim data is Pending)"
conditions:
  Ready: FALSE WaitsForResource — db starts after data (PersistentVolumeClaim data is Pending)
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: FALSE WaitsForResource — db starts after data (PersistentVolumeClaim data is Pending)
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start of db: WaitsForResource — db starts after data (PersistentVolumeClaim data is Pending)"
look again: 2s
