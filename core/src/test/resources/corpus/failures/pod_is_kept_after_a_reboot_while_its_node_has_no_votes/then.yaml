steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n202, epoch 1"
resources:
  - "main: db-0 Starting"
conditions:
  Ready: "FALSE InstanceNotReady — db-0 on n202 is not ready. The pod stays on this node. To move it, create a Relocation or set spec.failover.notReadyFor."
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: "FALSE InstanceNotReady — db-0 on n202 is not ready. The pod stays on this node. To move it, create a Relocation or set spec.failover.notReadyFor."
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "TRUE SuccessorReady — If n202 fails, the group starts on n208 once n202 has lost its votes. If the node only loses its connection to the API server, the group fails over once an administrator has powered it off."
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
advice:
  - "Find out why db-0 is not ready, and fix the cause — kubectl describe pod db-0 -n shop"
look again: 15s
