steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n2, epoch 3"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: TRUE Active — The group is active on n2 under epoch 3.
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: TRUE InstancesReady — db-0 is ready on n2.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE DependencyMissing — The next pod could not start, so Quorate makes no planned move. PersistentVolumeClaim data is being deleted."
votes:
  n1: "counted, READY Eligible"
  n2: "counted, ACTIVE Claimed"
  n3: "counted, READY Eligible"
not done:
  - "Failback to n1: DependencyMissing — PersistentVolumeClaim data is being deleted."
advice:
  - Fix that — true
look again: 60s
