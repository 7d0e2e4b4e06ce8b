steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n202, epoch 1"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: TRUE Active — The group is active on n202 under epoch 1.
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: TRUE InstancesReady — db-0 is ready on n202.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NoSuccessor — If n202 failed, no other owner could take over. Node n208 is excluded: the group must run on the same node as shop/cache, which is not active. Node n214 is excluded: the group must run on the same node as shop/cache, which is not active."
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, IMPOSSIBLE NotWithGroup — Node n208 is excluded: the group must run on the same node as shop/cache, which is not active."
  n214: "counted, IMPOSSIBLE NotWithGroup — Node n214 is excluded: the group must run on the same node as shop/cache, which is not active."
look again: on the next event
