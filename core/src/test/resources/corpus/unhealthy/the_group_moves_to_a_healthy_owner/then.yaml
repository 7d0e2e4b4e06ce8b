steps:
  - write group record: "Released: The group released its claim on n1 because n1 had an unhealthy condition (NodeUnhealthy)."
    epoch: 3
    owners: "n1, n2, n3"
    claim: released n1 in boot-1 because NodeUnhealthy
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
votes:
  n1: "counted, ACTIVE NodeUnhealthy — Node n1 has the condition KernelDeadlock=True."
  n2: "counted, DELAYED NodeUnhealthy — Node n2 has the condition KernelDeadlock=True."
  n3: "counted, READY Eligible"
advice:
  - Repair n1 — kubectl describe node n1
  - Repair n2 — kubectl describe node n2
  - Check which nodes can be fenced — kubectl get fencingmethods -o wide
look again: 29s
