steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "nowhere, epoch 0"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: "FALSE NoEligibleOwner — No owner can take over. Node n202 is excluded: the group must run on the same node as shop/cache, which is not active. Node n208 is excluded: the group must run on the same node as shop/cache, which is not active. Node n214 is excluded: the group must run on the same node as shop/cache, which is not active."
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: "FALSE NoEligibleOwner — No owner can take over. Node n202 is excluded: the group must run on the same node as shop/cache, which is not active. Node n208 is excluded: the group must run on the same node as shop/cache, which is not active. Node n214 is excluded: the group must run on the same node as shop/cache, which is not active."
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, IMPOSSIBLE NotWithGroup — Node n202 is excluded: the group must run on the same node as shop/cache, which is not active."
  n208: "counted, IMPOSSIBLE NotWithGroup — Node n208 is excluded: the group must run on the same node as shop/cache, which is not active."
  n214: "counted, IMPOSSIBLE NotWithGroup — Node n214 is excluded: the group must run on the same node as shop/cache, which is not active."
not done:
  - "Start: NoEligibleOwner — No owner can take over. Node n202 is excluded: the group must run on the same node as shop/cache, which is not active. Node n208 is excluded: the group must run on the same node as shop/cache, which is not active. Node n214 is excluded: the group must run on the same node as shop/cache, which is not active."
  - "Start on n202: NotWithGroup — Node n202 is excluded: the group must run on the same node as shop/cache, which is not active."
  - "Start on n208: NotWithGroup — Node n208 is excluded: the group must run on the same node as shop/cache, which is not active."
  - "Start on n214: NotWithGroup — Node n214 is excluded: the group must run on the same node as shop/cache, which is not active."
look again: 15s
