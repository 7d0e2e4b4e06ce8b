steps:
  - write node record n2: the node is no longer an owner
    is: up in boot-1
  - write group record: "OwnersChanged: The group's owners are now n1, n3, n4, because n2 cannot run the group."
    epoch: 3
    owners: "n1, n3, n4"
    claim: held n1 in boot-1 because FirstEligibleOwner
    instances:
      - "db-0 on n1, epoch 3, admitted"
    avoided:
      - "n2 until 2026-11-23T12:04:00Z, Unschedulable: Too many pods"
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
  n2: "counted, DELAYED Avoided — Node n2 is avoided until 2026-11-23T12:04:00Z (Unschedulable: Too many pods)."
  n3: "counted, READY Eligible"
advice:
  - "Once the cause of the failures is fixed, try n2 again — kubectl quorate move orders-db -n shop --to n2"
  - Check which nodes can be fenced — kubectl get fencingmethods -o wide
look again: 240s
