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
  ReadyToFailOver: "FALSE NoFencing — If n1 failed, an administrator would have to confirm that it is powered off. Create a FencingMethod that selects the node."
votes:
  n1: "counted, ACTIVE NodeUnhealthy — Node n1 has the condition KernelDeadlock=True."
  n2: "counted, READY Eligible"
  n3: "counted, READY Eligible"
advice:
  - Repair n1 — kubectl describe node n1
  - Check which nodes can be fenced — kubectl get fencingmethods -o wide
relocations:
  - stay STAYING — The group has moved. The Relocation stays in effect until 2026-11-23T12:30:00Z.
look again: 1800s
