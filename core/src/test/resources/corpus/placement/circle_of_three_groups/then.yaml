steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n202, epoch 1"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: "FALSE Contradiction — The group can never start because its constraints form a cycle: shop/orders-db waits for shop/cache waits for shop/ledger waits for shop/orders-db. Remove one of these constraints from spec.constraints."
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: TRUE InstancesReady — db-0 is ready on n202.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: "TRUE Contradiction — The group can never start because its constraints form a cycle: shop/orders-db waits for shop/cache waits for shop/ledger waits for shop/orders-db. Remove one of these constraints from spec.constraints."
  ReadyToFailOver: "FALSE Contradiction — If n202 failed, the group could not start elsewhere. The group can never start because its constraints form a cycle: shop/orders-db waits for shop/cache waits for shop/ledger waits for shop/orders-db. Remove one of these constraints from spec.constraints."
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, IMPOSSIBLE NotWithGroup — Node n208 is excluded: the group must run on the same node as shop/cache, which is on n202."
  n214: "counted, IMPOSSIBLE NotWithGroup — Node n214 is excluded: the group must run on the same node as shop/cache, which is on n202."
advice:
  - Correct spec.constraints — kubectl edit rg orders-db -n shop
look again: 15s
