steps: []
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "n202, epoch 1"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: "FALSE Contradiction — waits for itself: shop/orders-db for shop/cache for shop/ledger for shop/orders-db; take one of these out of spec.constraints"
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: TRUE InstancesReady — db-0 is ready on n202
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: "TRUE Contradiction — waits for itself: shop/orders-db for shop/cache for shop/ledger for shop/orders-db; take one of these out of spec.constraints"
  ReadyToFailOver: "FALSE Contradiction — if n202 were lost, the group could not start: waits for itself: shop/orders-db for shop/cache for shop/ledger for shop/orders-db; take one of these out of spec.constraints"
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, IMPOSSIBLE NotWithGroup — must be on the node of shop/cache, which is on n202"
  n214: "counted, IMPOSSIBLE NotWithGroup — must be on the node of shop/cache, which is on n202"
look again: 15s
