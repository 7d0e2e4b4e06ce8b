steps: []
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "n202, epoch 5"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: "TRUE Active — active on n202 under epoch 5; n208 stays out of service: make sure that it was off, then: kubectl taint node n208 node.kubernetes.io/out-of-service-"
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: TRUE InstancesReady — db-0 is ready on n202
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "TRUE SuccessorReady — next: n214, once n202 is fenced"
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, IMPOSSIBLE OutOfService — carries the taint node.kubernetes.io/out-of-service since it was fenced; it is heard of in the boot that was fenced: make sure that it was off, then: kubectl taint node n208 node.kubernetes.io/out-of-service-"
  n214: "counted, READY Eligible"
look again: on the next event
