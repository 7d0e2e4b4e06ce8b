steps: []
verdict: "NO — The group has 1 of 3 owners online and needs 2. Missing: n202 (no Node object), n208 (no Node object)."
active: "nowhere, epoch 2"
resources: []
conditions:
  Ready: "FALSE VotesMissing — The group has 1 of 3 owners online and needs 2. Missing: n202 (no Node object), n208 (no Node object). spec.nodes lists n202, which does not exist. Replace it with an existing node."
  Quorate: "FALSE VotesMissing — The group has 1 of 3 owners online and needs 2. Missing: n202 (no Node object), n208 (no Node object). spec.nodes lists n202, which does not exist. Replace it with an existing node."
  Active: "FALSE Suspended — Quorum is lost. The group has 1 of 3 owners online and needs 2. Missing: n202 (no Node object), n208 (no Node object)."
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: "TRUE VotesMissing — Quorum is lost, and all pods are proven stopped. The group resumes automatically when quorum is restored."
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "missing, IMPOSSIBLE NodeMissing — Node n202 does not exist."
  n208: "missing, IMPOSSIBLE NodeMissing — Node n208 does not exist."
  n214: "counted, READY Eligible"
not done:
  - "Start: Waiting — Nothing starts without quorum. The group has 1 of 3 owners online and needs 2. Missing: n202 (no Node object), n208 (no Node object)."
  - "Start on n202: NodeMissing — Node n202 does not exist."
  - "Start on n208: NodeMissing — Node n208 does not exist."
advice:
  - Replace n202 with a node that exists — kubectl edit rg orders-db -n shop
  - Replace n208 with a node that exists — kubectl edit rg orders-db -n shop
look again: 15s
