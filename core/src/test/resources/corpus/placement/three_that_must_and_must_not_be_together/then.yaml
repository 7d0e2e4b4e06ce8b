steps: []
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "nowhere, epoch 0"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: "FALSE Contradiction — must be on the node of shop/cache and shop/proxy, and shop/orders-db must not be with shop/proxy; take one of these out of spec.constraints"
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: "FALSE Contradiction — must be on the node of shop/cache and shop/proxy, and shop/orders-db must not be with shop/proxy; take one of these out of spec.constraints"
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: "TRUE Contradiction — must be on the node of shop/cache and shop/proxy, and shop/orders-db must not be with shop/proxy; take one of these out of spec.constraints"
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, IMPOSSIBLE NotWithGroup — must be on the node of shop/cache, which is on n208"
  n208: "counted, IMPOSSIBLE GroupIsThere — must not be with shop/proxy, which is there"
  n214: "counted, IMPOSSIBLE NotWithGroup — must be on the node of shop/cache, which is on n208"
not done:
  - "Start: Contradiction — must be on the node of shop/cache and shop/proxy, and shop/orders-db must not be with shop/proxy; take one of these out of spec.constraints"
  - "Start on n202: NotWithGroup — must be on the node of shop/cache, which is on n208"
  - "Start on n208: GroupIsThere — must not be with shop/proxy, which is there"
  - "Start on n214: NotWithGroup — must be on the node of shop/cache, which is on n208"
look again: 15s
