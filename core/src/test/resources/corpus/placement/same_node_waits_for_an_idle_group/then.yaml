steps: []
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "nowhere, epoch 0"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: "FALSE NoEligibleOwner — no owner can take over: n202 (must be on the node of shop/cache, which is active nowhere), n208 (must be on the node of shop/cache, which is active nowhere), n214 (must be on the node of shop/cache, which is active nowhere)"
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: "FALSE NoEligibleOwner — no owner can take over: n202 (must be on the node of shop/cache, which is active nowhere), n208 (must be on the node of shop/cache, which is active nowhere), n214 (must be on the node of shop/cache, which is active nowhere)"
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, IMPOSSIBLE NotWithGroup — must be on the node of shop/cache, which is active nowhere"
  n208: "counted, IMPOSSIBLE NotWithGroup — must be on the node of shop/cache, which is active nowhere"
  n214: "counted, IMPOSSIBLE NotWithGroup — must be on the node of shop/cache, which is active nowhere"
not done:
  - "Start: NoEligibleOwner — no owner can take over: n202 (must be on the node of shop/cache, which is active nowhere), n208 (must be on the node of shop/cache, which is active nowhere), n214 (must be on the node of shop/cache, which is active nowhere)"
  - "Start on n202: NotWithGroup — must be on the node of shop/cache, which is active nowhere"
  - "Start on n208: NotWithGroup — must be on the node of shop/cache, which is active nowhere"
  - "Start on n214: NotWithGroup — must be on the node of shop/cache, which is active nowhere"
look again: 15s
