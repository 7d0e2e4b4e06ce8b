steps:
  - write group record: "Rebuilt: The group's record was rebuilt because it was at epoch 2, although the group had reached epoch 7."
    epoch: 8
    owners: "n202, n208, n214"
    claim: held n208 in boot-1 because Rebuilt
    instances:
      - "db-0 on n208, epoch 8, admitted"
    history:
      - 8 Rebuild to n208 because Rebuilt
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n208, epoch 7"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: TRUE Active — The group is active on n208 under epoch 2.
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
