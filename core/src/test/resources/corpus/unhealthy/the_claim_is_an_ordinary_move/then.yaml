steps:
  - write group record: "Move: Moving the group from n1 to n2 under epoch 4 because n1 had an unhealthy condition (NodeUnhealthy)."
    epoch: 4
    owners: "n1, n2, n3"
    claim: held n2 in boot-1 because NodeUnhealthy
    instances:
      - "db-0 on n2, epoch 4, admitted"
    history:
      - 4 Move from n1 to n2 because NodeUnhealthy
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "nowhere, epoch 3"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: FALSE Starting — db-0 is being released from the scheduling gate.
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: FALSE Starting — db-0 is being released from the scheduling gate.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive — The group starts next on n2.
votes:
  n1: "counted, DELAYED NodeUnhealthy — Node n1 has the condition KernelDeadlock=True."
  n2: "counted, READY Eligible"
  n3: "counted, READY Eligible"
not done:
  - "Start on n1: NodeUnhealthy — Node n1 has the condition KernelDeadlock=True."
advice:
  - Repair n1 — kubectl describe node n1
look again: 15s
