steps:
  - write group record: "Released: The group released its claim on n214 because n214 was removed from spec.nodes (OwnerRemoved)."
    epoch: 1
    owners: "n202, n208, n214"
    claim: released n214 in boot-1 because OwnerRemoved
    instances:
      - "db-0 on n214, epoch 1, admitted"
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n214, epoch 1"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: TRUE Active — The group is active on n214 under epoch 1.
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: TRUE InstancesReady — db-0 is ready on n214.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NoFencing — If n214 failed, an administrator would have to confirm that it is powered off. Create a FencingMethod that selects the node."
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "counted, ACTIVE Claimed"
not done:
  - "Failback to n202: FailbackNever — spec.failback.policy is Never."
advice:
  - Check which nodes can be fenced — kubectl get fencingmethods -o wide
look again: on the next event
