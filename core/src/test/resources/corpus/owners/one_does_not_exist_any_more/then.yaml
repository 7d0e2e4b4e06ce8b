steps: []
verdict: "YES — The group has 2 of 3 owners online and needs 2. Missing: n202 (no Node object)."
active: "n208, epoch 2"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: TRUE Active — The group is active on n208 under epoch 2.
  Quorate: "TRUE Majority — The group has 2 of 3 owners online and needs 2. Missing: n202 (no Node object). spec.nodes lists n202, which does not exist. Replace it with an existing node."
  Active: TRUE InstancesReady — db-0 is ready on n208.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NoMargin — The group would lose quorum if n208 or n214 failed. spec.nodes lists n202, which does not exist. Replace it with an existing node."
votes:
  n202: "missing, IMPOSSIBLE NodeMissing — Node n202 does not exist."
  n208: "counted, ACTIVE Claimed"
  n214: "counted, READY Eligible"
not done:
  - "Start on n202: NodeMissing — Node n202 does not exist."
advice:
  - Replace n202 with a node that exists — kubectl edit rg orders-db -n shop
look again: on the next event
