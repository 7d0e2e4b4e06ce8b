steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n2, epoch 3"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: TRUE Active — The group is active on n2 under epoch 3.
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: TRUE InstancesReady — db-0 is ready on n2. Failback to n1 is on hold. Node n1 has the condition KernelDeadlock=True.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NoFencing — If n2 failed, an administrator would have to confirm that it is powered off. Create a FencingMethod that selects the node."
votes:
  n1: "counted, READY NodeUnhealthy — Node n1 has the condition KernelDeadlock=True."
  n2: "counted, ACTIVE NodeUnhealthy — Node n2 has the condition KernelDeadlock=True."
  n3: "counted, READY NodeUnhealthy — Node n3 has the condition KernelDeadlock=True."
not done:
  - "Failback to n1: NodeUnhealthy — Node n1 has the condition KernelDeadlock=True."
advice:
  - Repair n1 — kubectl describe node n1
  - Repair n2 — kubectl describe node n2
  - Repair n3 — kubectl describe node n3
  - Check which nodes can be fenced — kubectl get fencingmethods -o wide
look again: 29s
