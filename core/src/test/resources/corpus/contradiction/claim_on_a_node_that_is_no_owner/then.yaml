steps:
  - write group record: "Released: The group released its claim on n299 because n299 was removed from spec.nodes (OwnerRemoved)."
    epoch: 3
    owners: "n202, n208, n214"
    claim: released n299 in boot-1 because OwnerRemoved
    instances:
      - "db-0 on n299, epoch 3, admitted"
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n299, epoch 3"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: TRUE Active — The group is active on n299 under epoch 3.
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: TRUE InstancesReady — db-0 is ready on n299.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NoFencing — If n299 failed, an administrator would have to confirm that it is powered off. Create a FencingMethod that selects the node."
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
advice:
  - Check which nodes can be fenced — kubectl get fencingmethods -o wide
look again: on the next event
