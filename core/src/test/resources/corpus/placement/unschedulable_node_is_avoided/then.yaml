steps:
  - write group record: "Released: The group released its claim on n202 because a pod could not be scheduled on n202 (Unschedulable)."
    epoch: 1
    owners: "n202, n208, n214"
    claim: released n202 in boot-1 because Unschedulable
    instances:
      - "db-0 on n202, epoch 1, admitted"
    avoided:
      - "n202 until 2026-11-23T12:05:00Z, Unschedulable: 0/9 nodes are available: Insufficient memory"
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n202, epoch 1"
resources:
  - "main: db-0 Starting — 0/9 nodes are available: Insufficient memory"
conditions:
  Ready: "FALSE Starting — db-0 is starting on n202 (0/9 nodes are available: Insufficient memory)."
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: "FALSE Starting — db-0 is starting on n202 (0/9 nodes are available: Insufficient memory)."
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NoFencing — If n202 failed, an administrator would have to confirm that it is powered off. Create a FencingMethod that selects the node."
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
advice:
  - "Find out why db-0 is not ready, and fix the cause — kubectl describe pod db-0 -n shop"
  - Check which nodes can be fenced — kubectl get fencingmethods -o wide
look again: 15s
