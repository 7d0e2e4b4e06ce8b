steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n1, epoch 3"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: TRUE Active — The group is active on n1 under epoch 3.
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: TRUE InstancesReady — db-0 is ready on n1. Move (NodeUnhealthy) is on hold. No healthy owner can take over.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "UNKNOWN NotVerified — If n1 fails, the group tries n2 once n1 is fenced. Node n2 has the condition KernelDeadlock=True."
votes:
  n1: "counted, ACTIVE NodeUnhealthy — Node n1 has the condition KernelDeadlock=True."
  n2: "counted, READY NodeUnhealthy — Node n2 has the condition KernelDeadlock=True."
  n3: "counted, READY NodeUnhealthy — Node n3 has the condition KernelDeadlock=True."
not done:
  - "Move (NodeUnhealthy): NodeUnhealthy — No healthy owner can take over."
advice:
  - Repair n1 — kubectl describe node n1
  - Repair n2 — kubectl describe node n2
  - Repair n3 — kubectl describe node n3
look again: on the next event
