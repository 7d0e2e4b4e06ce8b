steps:
  - write node record n2: the node is no longer an owner
    is: up in boot-1
  - write group record: "OwnersChanged: The group's owners are now n1, n3, n5, because n2 cannot run the group."
    epoch: 3
    owners: "n1, n3, n5"
    claim: held n1 in boot-1 because FirstEligibleOwner
    instances:
      - "db-0 on n1, epoch 3, admitted"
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
  ReadyToFailOver: "FALSE NoFencing — If n1 failed, an administrator would have to confirm that it is powered off. Create a FencingMethod that selects the node."
  OwnersSelected: FALSE ReplacementPending — Owner n2 cannot run the group. The owners are being changed.
votes:
  n1: "counted, ACTIVE Claimed"
  n2: "counted, DELAYED NodeUnhealthy — Node n2 has the condition KernelDeadlock=True."
  n3: "counted, READY Eligible"
advice:
  - Repair n2 — kubectl describe node n2
  - Check which nodes can be fenced — kubectl get fencingmethods -o wide
look again: on the next event
