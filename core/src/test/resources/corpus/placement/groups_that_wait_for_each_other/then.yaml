steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "nowhere, epoch 0"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: "FALSE Contradiction — The group can never start because its constraints form a cycle: shop/orders-db waits for shop/ledger waits for shop/orders-db. Remove one of these constraints from spec.constraints."
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: "FALSE Contradiction — The group can never start because its constraints form a cycle: shop/orders-db waits for shop/ledger waits for shop/orders-db. Remove one of these constraints from spec.constraints."
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: "TRUE Contradiction — The group can never start because its constraints form a cycle: shop/orders-db waits for shop/ledger waits for shop/orders-db. Remove one of these constraints from spec.constraints."
  ReadyToFailOver: FALSE NotActive — The group starts next on n202.
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start: Contradiction — The group can never start because its constraints form a cycle: shop/orders-db waits for shop/ledger waits for shop/orders-db. Remove one of these constraints from spec.constraints."
advice:
  - Correct spec.constraints — kubectl edit rg orders-db -n shop
look again: 15s
