steps:
  - write group record: "Released: The group released its claim on n1 because a pod did not become ready in time on n1 (StartTimeout)."
    epoch: 1
    owners: "n1, n2, n3"
    claim: released n1 in boot-1 because StartTimeout
    instances:
      - "db-0 on n1, epoch 1, admitted"
    avoided:
      - "n1 until 2026-11-23T12:05:00Z, StartTimeout: db-0 was not ready in time, ImagePullBackOff of container db"
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n1, epoch 1"
resources:
  - "main: db-0 Starting — ImagePullBackOff of container db"
conditions:
  Ready: FALSE Starting — db-0 is starting on n1 (ImagePullBackOff of container db).
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: FALSE Starting — db-0 is starting on n1 (ImagePullBackOff of container db).
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NoFencing — If n1 failed, an administrator would have to confirm that it is powered off. Create a FencingMethod that selects the node."
votes:
  n1: "counted, ACTIVE Claimed"
  n2: "counted, READY NodeUnhealthy — Node n2 has the condition KernelDeadlock=True."
  n3: "counted, READY NodeUnhealthy — Node n3 has the condition KernelDeadlock=True."
advice:
  - "Find out why db-0 is not ready, and fix the cause — kubectl describe pod db-0 -n shop"
  - Repair n2 — kubectl describe node n2
  - Repair n3 — kubectl describe node n3
  - Check which nodes can be fenced — kubectl get fencingmethods -o wide
look again: 15s
