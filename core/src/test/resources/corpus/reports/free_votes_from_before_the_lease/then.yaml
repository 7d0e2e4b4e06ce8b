steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n1, epoch 2"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: TRUE Active — The group is active on n1 under epoch 2.
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: TRUE InstancesReady — db-0 is ready on n1.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "TRUE SuccessorReady — If n1 fails, the group starts on n2 once n1 has lost its votes. The other nodes also stop voting for it if only its kubelet fails."
votes:
  n1: "counted, ACTIVE Claimed"
  n2: "counted, READY Eligible"
  n3: "counted, READY Eligible"
look again: on the next event
