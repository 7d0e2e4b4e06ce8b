steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "nowhere, epoch 0"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: "FALSE Contradiction — The group must run on the same node as shop/cache, but shop/cache must not share a node with shop/orders-db. Remove one of these constraints from spec.constraints."
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: "FALSE Contradiction — The group must run on the same node as shop/cache, but shop/cache must not share a node with shop/orders-db. Remove one of these constraints from spec.constraints."
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: "TRUE Contradiction — The group must run on the same node as shop/cache, but shop/cache must not share a node with shop/orders-db. Remove one of these constraints from spec.constraints."
  ReadyToFailOver: FALSE NotActive — The group starts next on n208.
votes:
  n202: "counted, IMPOSSIBLE NotWithGroup — Node n202 is excluded: the group must run on the same node as shop/cache, which is on n208."
  n208: "counted, READY Eligible"
  n214: "counted, IMPOSSIBLE NotWithGroup — Node n214 is excluded: the group must run on the same node as shop/cache, which is on n208."
not done:
  - "Start: Contradiction — The group must run on the same node as shop/cache, but shop/cache must not share a node with shop/orders-db. Remove one of these constraints from spec.constraints."
  - "Start on n202: NotWithGroup — Node n202 is excluded: the group must run on the same node as shop/cache, which is on n208."
advice:
  - Correct spec.constraints — kubectl edit rg orders-db -n shop
look again: 15s
