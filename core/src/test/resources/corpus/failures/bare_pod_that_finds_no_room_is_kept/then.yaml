steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n202, epoch 1"
resources:
  - "main: db-0 Starting — 0/9 nodes are available: Insufficient memory"
conditions:
  Ready: "FALSE InstanceNotReady — db-0 on n202 is not ready (0/9 nodes are available: Insufficient memory). The group is not moved. No controller would recreate the pod. Run it under a StatefulSet, Deployment or Job. The pod stays on this node. To move it, create a Relocation or set spec.failover.notReadyFor."
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: "FALSE InstanceNotReady — db-0 on n202 is not ready (0/9 nodes are available: Insufficient memory). The group is not moved. No controller would recreate the pod. Run it under a StatefulSet, Deployment or Job. The pod stays on this node. To move it, create a Relocation or set spec.failover.notReadyFor."
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NoController — If n202 failed, the group could not start elsewhere. No controller would recreate the pod. Run it under a StatefulSet, Deployment or Job."
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Move (Unschedulable): NoController — No controller would recreate the pod. Run it under a StatefulSet, Deployment or Job."
advice:
  - "Find out why db-0 is not ready, and fix the cause — kubectl describe pod db-0 -n shop"
look again: 15s
