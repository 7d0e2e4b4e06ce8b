steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n202, epoch 1"
resources:
  - "main: a-0 Ready"
conditions:
  Ready: "FALSE Contradiction — The group can never start because its constraints form a cycle: shop/a waits for shop/b waits for shop/a. Remove one of these constraints from spec.constraints."
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: TRUE InstancesReady — a-0 is ready on n202.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: "TRUE Contradiction — The group can never start because its constraints form a cycle: shop/a waits for shop/b waits for shop/a. Remove one of these constraints from spec.constraints."
  ReadyToFailOver: "FALSE Contradiction — If n202 failed, the group could not start elsewhere. The group can never start because its constraints form a cycle: shop/a waits for shop/b waits for shop/a. Remove one of these constraints from spec.constraints."
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, IMPOSSIBLE NotWithGroup — Node n214 is excluded: the group must run on the same node as shop/b, which is on n208."
not done:
  - "Move (FollowsGroup): Contradiction — The group can never start because its constraints form a cycle: shop/a waits for shop/b waits for shop/a. Remove one of these constraints from spec.constraints."
advice:
  - Correct spec.constraints — kubectl edit rg a -n shop
look again: 15s
