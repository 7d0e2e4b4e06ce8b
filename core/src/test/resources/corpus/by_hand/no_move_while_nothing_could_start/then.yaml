steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n202, epoch 1"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: FALSE InvalidWorkload — new pods in namespace shop are not put behind the gate quorate.io/quorum. install the chart again
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: TRUE InstancesReady — db-0 is ready on n202.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: TRUE InvalidWorkload — new pods in namespace shop are not put behind the gate quorate.io/quorum. install the chart again
  ReadyToFailOver: "FALSE InvalidWorkload — If n202 failed, the group could not start elsewhere. new pods in namespace shop are not put behind the gate quorate.io/quorum. install the chart again"
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start: InvalidWorkload — new pods in namespace shop are not put behind the gate quorate.io/quorum. install the chart again"
  - "Move (Relocation): InvalidWorkload — new pods in namespace shop are not put behind the gate quorate.io/quorum. install the chart again"
advice:
  - "Make the change that the message asks for, at its source if Helm or GitOps manages it — kubectl -n shop get statefulsets,deployments,jobs,pods"
relocations:
  - maintenance WAITING — new pods in namespace shop are not put behind the gate quorate.io/quorum. install the chart again
look again: 15s
