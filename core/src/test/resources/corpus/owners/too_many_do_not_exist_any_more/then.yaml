steps: []
verdict: "NO — The group has 1 of 3 owners online and needs 2. Missing: n202 (no Node object), n208 (no Node object)."
active: "nowhere, epoch 2"
resources: []
conditions:
  Ready: "FALSE OwnersGone — Quorum cannot be restored automatically. spec.nodes lists n202 and n208, which do not exist. Replace them with existing nodes. Run `kubectl -n shop patch rg orders-db --type=merge -p '{\"spec\":{\"nodes\":[\"NODE\",\"NODE\",\"n214\"]}}'` with a node name in place of each NODE."
  Quorate: "FALSE VotesMissing — The group has 1 of 3 owners online and needs 2. Missing: n202 (no Node object), n208 (no Node object). spec.nodes lists n202 and n208, which do not exist. Replace them with existing nodes."
  Active: "FALSE Suspended — Quorum is lost. The group has 1 of 3 owners online and needs 2. Missing: n202 (no Node object), n208 (no Node object)."
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: "TRUE VotesMissing — Quorum is lost, and all pods are proven stopped. The group resumes once enough of its owners exist."
  Stalled: "TRUE OwnersGone — Quorum cannot be restored automatically. spec.nodes lists n202 and n208, which do not exist. Replace them with existing nodes. Run `kubectl -n shop patch rg orders-db --type=merge -p '{\"spec\":{\"nodes\":[\"NODE\",\"NODE\",\"n214\"]}}'` with a node name in place of each NODE."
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
  - "Replace the deleted nodes, with a node name in place of each NODE — kubectl -n shop patch rg orders-db --type=merge -p '{\"spec\":{\"nodes\":[\"NODE\",\"NODE\",\"n214\"]}}'"
  - Replace n202 with a node that exists — kubectl edit rg orders-db -n shop
  - Replace n208 with a node that exists — kubectl edit rg orders-db -n shop
look again: 15s
