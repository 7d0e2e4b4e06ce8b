steps:
  - write group record: "GivenUp: The group skips epoch 1: it reserved capacity but claimed no node."
    epoch: 1
    owners: "n202, n208, n214"
    claim: none
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "nowhere, epoch 0"
resources:
  - "data: Waiting — PersistentVolumeClaim data is Pending"
  - "db: db-0 Waiting — Resource db waits for these resources to be ready: data (PersistentVolumeClaim data is Pending)."
conditions:
  Ready: "FALSE WaitsForResource — Resource db waits for these resources to be ready: data (PersistentVolumeClaim data is Pending)."
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: "FALSE WaitsForResource — Resource db waits for these resources to be ready: data (PersistentVolumeClaim data is Pending)."
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive — The group starts next on n202.
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start of db: WaitsForResource — Resource db waits for these resources to be ready: data (PersistentVolumeClaim data is Pending)."
look again: 2s
