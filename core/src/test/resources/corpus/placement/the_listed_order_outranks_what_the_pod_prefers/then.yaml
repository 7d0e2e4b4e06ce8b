steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n1, epoch 3"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: TRUE Active — The group is active on n1 under epoch 3.
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: TRUE InstancesReady — db-0 is ready on n1.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "TRUE SuccessorReady — If n1 fails, the group starts on n2 once n1 is fenced."
votes:
  n1: "counted, ACTIVE Claimed — Node n1 does not match all of the pod's preferred node affinity, but the order of spec.nodes takes precedence."
  n2: "counted, READY Eligible"
  n3: "counted, READY Eligible"
look again: on the next event
