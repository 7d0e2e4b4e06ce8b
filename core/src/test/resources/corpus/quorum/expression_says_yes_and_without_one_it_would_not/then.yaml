steps: []
verdict: YES — The group has 3 of 3 owners online (160Gi of memory online).
active: "n208, epoch 1"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: TRUE Active — The group is active on n208 under epoch 1.
  Quorate: TRUE SufficientResources — The group has 3 of 3 owners online (160Gi of memory online).
  Active: TRUE InstancesReady — db-0 is ready on n208.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NoMargin — The group would lose quorum if n202 failed.
votes:
  n202: "counted, READY Eligible"
  n208: "counted, ACTIVE Claimed"
  n214: "counted, READY Eligible"
not done:
  - "Failback to n202: FailbackNever — spec.failback.policy is Never."
look again: on the next event
