steps: []
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "n202, epoch 1"
resources:
  - "main: a-0 Ready"
conditions:
  Ready: "FALSE Contradiction — waits for itself: shop/a for shop/b for shop/a; take one of these out of spec.constraints"
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: TRUE InstancesReady — a-0 is ready on n202
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: "TRUE Contradiction — waits for itself: shop/a for shop/b for shop/a; take one of these out of spec.constraints"
  ReadyToFailOver: "FALSE Contradiction — if n202 were lost, the group could not start: waits for itself: shop/a for shop/b for shop/a; take one of these out of spec.constraints"
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, IMPOSSIBLE NotWithGroup — must be on the node of shop/b, which is on n208"
not done:
  - "Move (FollowsGroup): Contradiction — waits for itself: shop/a for shop/b for shop/a; take one of these out of spec.constraints"
look again: 15s
