steps: []
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "nowhere, epoch 0"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: "FALSE Contradiction — must be on the node of shop/cache, and no node is an owner of all of them; name one in spec.nodes of each"
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: "FALSE Contradiction — must be on the node of shop/cache, and no node is an owner of all of them; name one in spec.nodes of each"
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: "TRUE Contradiction — must be on the node of shop/cache, and no node is an owner of all of them; name one in spec.nodes of each"
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, IMPOSSIBLE NotWithGroup — must be on the node of shop/cache, which is on n204"
  n208: "counted, IMPOSSIBLE NotWithGroup — must be on the node of shop/cache, which is on n204"
  n214: "counted, IMPOSSIBLE NotWithGroup — must be on the node of shop/cache, which is on n204"
not done:
  - "Start: Contradiction — must be on the node of shop/cache, and no node is an owner of all of them; name one in spec.nodes of each"
  - "Start on n202: NotWithGroup — must be on the node of shop/cache, which is on n204"
  - "Start on n208: NotWithGroup — must be on the node of shop/cache, which is on n204"
  - "Start on n214: NotWithGroup — must be on the node of shop/cache, which is on n204"
look again: 15s
