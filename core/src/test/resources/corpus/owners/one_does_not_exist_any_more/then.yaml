steps: []
verdict: "YES — 2 of 3 owners online, 2 needed; missing: n202 (no such node)"
active: "n208, epoch 2"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: TRUE Active — active on n208 under epoch 2
  Quorate: "TRUE Majority — 2 of 3 owners online, 2 needed; missing: n202 (no such node); spec.nodes names n202, which does not exist: name its successor"
  Active: TRUE InstancesReady — db-0 is ready on n208
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NoMargin — the loss of n208 or n214 would cost the quorum; spec.nodes names n202, which does not exist: name its successor"
votes:
  n202: "missing, IMPOSSIBLE NodeMissing — no such node"
  n208: "counted, ACTIVE Claimed"
  n214: "counted, READY Eligible"
not done:
  - "Start on n202: NodeMissing — no such node"
look again: on the next event
