steps: []
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "n202, epoch 1"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: TRUE Active — active on n202 under epoch 1
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: TRUE InstancesReady — db-0 is ready on n202
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NoSuccessor — if n202 were lost, nobody could follow: n208 (must be on the node of shop/cache, which is active nowhere), n214 (must be on the node of shop/cache, which is active nowhere)"
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, IMPOSSIBLE NotWithGroup — must be on the node of shop/cache, which is active nowhere"
  n214: "counted, IMPOSSIBLE NotWithGroup — must be on the node of shop/cache, which is active nowhere"
look again: on the next event
