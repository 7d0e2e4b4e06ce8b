steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n1, epoch 3"
resources:
  - "main: db-0 Starting"
conditions:
  Ready: FALSE DependencyMissing — db-0 cannot be scheduled (persistentvolumeclaim data not found). PersistentVolumeClaim data does not exist. Another node would not help.
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: "FALSE Starting — db-0 is waiting for the scheduler to bind it to n1. If this lasts, check that its scheduler is running and has a leader."
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: TRUE DependencyMissing — db-0 cannot be scheduled (persistentvolumeclaim data not found). PersistentVolumeClaim data does not exist. Another node would not help.
  ReadyToFailOver: "FALSE DependencyMissing — The next pod could not start, so Quorate makes no planned move. PersistentVolumeClaim data does not exist."
votes:
  n1: "counted, ACTIVE Claimed"
  n2: "counted, READY Eligible"
  n3: "counted, READY Eligible"
advice:
  - Fix that — true
look again: 15s
