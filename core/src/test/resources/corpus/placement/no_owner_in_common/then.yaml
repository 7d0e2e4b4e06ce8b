steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "nowhere, epoch 0"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: "FALSE Contradiction — The group must run on the same node as shop/cache, but these groups have no owner in common. Add a common node to spec.nodes of each group."
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: "FALSE Contradiction — The group must run on the same node as shop/cache, but these groups have no owner in common. Add a common node to spec.nodes of each group."
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: "TRUE Contradiction — The group must run on the same node as shop/cache, but these groups have no owner in common. Add a common node to spec.nodes of each group."
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, IMPOSSIBLE NotWithGroup — Node n202 is excluded: the group must run on the same node as shop/cache, which is on n204."
  n208: "counted, IMPOSSIBLE NotWithGroup — Node n208 is excluded: the group must run on the same node as shop/cache, which is on n204."
  n214: "counted, IMPOSSIBLE NotWithGroup — Node n214 is excluded: the group must run on the same node as shop/cache, which is on n204."
not done:
  - "Start: Contradiction — The group must run on the same node as shop/cache, but these groups have no owner in common. Add a common node to spec.nodes of each group."
  - "Start on n202: NotWithGroup — Node n202 is excluded: the group must run on the same node as shop/cache, which is on n204."
  - "Start on n208: NotWithGroup — Node n208 is excluded: the group must run on the same node as shop/cache, which is on n204."
  - "Start on n214: NotWithGroup — Node n214 is excluded: the group must run on the same node as shop/cache, which is on n204."
advice:
  - Correct spec.constraints — kubectl edit rg orders-db -n shop
look again: 15s
