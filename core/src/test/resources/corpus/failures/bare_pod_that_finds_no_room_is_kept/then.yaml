steps: []
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "n202, epoch 1"
resources:
  - "main: db-0 Starting — 0/9 nodes are available: Insufficient memory"
conditions:
  Ready: "FALSE InstanceNotReady — db-0 on n202 is not ready: 0/9 nodes are available: Insufficient memory; not moved: no controller would recreate the pod: run it under a StatefulSet, Deployment or Job; it stays there: a Relocation moves it, or spec.failover.notReadyFor"
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: "FALSE InstanceNotReady — db-0 on n202 is not ready: 0/9 nodes are available: Insufficient memory; not moved: no controller would recreate the pod: run it under a StatefulSet, Deployment or Job; it stays there: a Relocation moves it, or spec.failover.notReadyFor"
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NoController — if n202 were lost, the group could not start: no controller would recreate the pod: run it under a StatefulSet, Deployment or Job"
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Move (Unschedulable): NoController — no controller would recreate the pod: run it under a StatefulSet, Deployment or Job"
look again: 15s
