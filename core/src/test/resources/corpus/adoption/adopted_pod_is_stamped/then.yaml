steps:
  - stamp db-0 with epoch 1: runs under epoch 1
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n208, epoch 1"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: TRUE Active — The group is active on n208 under epoch 1.
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: TRUE InstancesReady — db-0 is ready on n208.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NoFencing — If n208 failed, an administrator would have to confirm that it is powered off. Create a FencingMethod that selects the node."
votes:
  n202: "counted, READY Eligible"
  n208: "counted, ACTIVE Claimed"
  n214: "counted, READY Eligible"
not done:
  - "Failback to n202: FailbackNever — spec.failback.policy is Never."
advice:
  - Check which nodes can be fenced — kubectl get fencingmethods -o wide
look again: on the next event
