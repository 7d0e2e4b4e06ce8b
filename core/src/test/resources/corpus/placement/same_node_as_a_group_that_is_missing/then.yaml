steps: []
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "nowhere, epoch 0"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: "FALSE NoEligibleOwner — no owner can take over: n202 (must be on the node of shop/cache, which does not exist; create it, or take the constraint out), n208 (must be on the node of shop/cache, which does not exist; create it, or take the constraint out), n214 (must be on the node of shop/cache, which does not exist; create it, or take the constraint out)"
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: "FALSE NoEligibleOwner — no owner can take over: n202 (must be on the node of shop/cache, which does not exist; create it, or take the constraint out), n208 (must be on the node of shop/cache, which does not exist; create it, or take the constraint out), n214 (must be on the node of shop/cache, which does not exist; create it, or take the constraint out)"
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, IMPOSSIBLE NotWithGroup — must be on the node of shop/cache, which does not exist; create it, or take the constraint out"
  n208: "counted, IMPOSSIBLE NotWithGroup — must be on the node of shop/cache, which does not exist; create it, or take the constraint out"
  n214: "counted, IMPOSSIBLE NotWithGroup — must be on the node of shop/cache, which does not exist; create it, or take the constraint out"
not done:
  - "Start: NoEligibleOwner — no owner can take over: n202 (must be on the node of shop/cache, which does not exist; create it, or take the constraint out), n208 (must be on the node of shop/cache, which does not exist; create it, or take the constraint out), n214 (must be on the node of shop/cache, which does not exist; create it, or take the constraint out)"
  - "Start on n202: NotWithGroup — must be on the node of shop/cache, which does not exist; create it, or take the constraint out"
  - "Start on n208: NotWithGroup — must be on the node of shop/cache, which does not exist; create it, or take the constraint out"
  - "Start on n214: NotWithGroup — must be on the node of shop/cache, which does not exist; create it, or take the constraint out"
look again: 15s
