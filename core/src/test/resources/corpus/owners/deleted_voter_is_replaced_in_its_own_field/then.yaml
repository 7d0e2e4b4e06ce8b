steps: []
verdict: "NO — The group has 1 of 3 owners online and needs 2. Missing: n202 (no Node object), n214 (no Node object)."
active: "nowhere, epoch 2"
resources: []
conditions:
  Ready: "FALSE OwnersGone — Quorum cannot be restored automatically. The spec lists n202 and n214, which do not exist. Replace them with existing nodes. Run `kubectl -n shop patch rg orders-db --type=merge -p '{\"spec\":{\"nodes\":[\"NODE\",\"n208\"],\"quorum\":{\"voters\":[\"NODE\"]}}}'` with a node name in place of each NODE."
  Quorate: "FALSE VotesMissing — The group has 1 of 3 owners online and needs 2. Missing: n202 (no Node object), n214 (no Node object). The spec lists n202 and n214, which do not exist. Replace them with existing nodes."
  Active: "FALSE Suspended — Quorum is lost. The group has 1 of 3 owners online and needs 2. Missing: n202 (no Node object), n214 (no Node object)."
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: "TRUE VotesMissing — Quorum is lost, and all pods are proven stopped. The group resumes once enough of its owners exist."
  Stalled: "TRUE OwnersGone — Quorum cannot be restored automatically. The spec lists n202 and n214, which do not exist. Replace them with existing nodes. Run `kubectl -n shop patch rg orders-db --type=merge -p '{\"spec\":{\"nodes\":[\"NODE\",\"n208\"],\"quorum\":{\"voters\":[\"NODE\"]}}}'` with a node name in place of each NODE."
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "missing, IMPOSSIBLE NodeMissing — Node n202 does not exist."
  n208: "counted, READY Eligible"
  n214: "missing, IMPOSSIBLE NodeMissing — Node n214 does not exist."
not done:
  - "Start: Waiting — Nothing starts without quorum. The group has 1 of 3 owners online and needs 2. Missing: n202 (no Node object), n214 (no Node object)."
  - "Start on n202: NodeMissing — Node n202 does not exist."
advice:
  - "Replace the deleted nodes, with a node name in place of each NODE — kubectl -n shop patch rg orders-db --type=merge -p '{\"spec\":{\"nodes\":[\"NODE\",\"n208\"],\"quorum\":{\"voters\":[\"NODE\"]}}}'"
  - Replace n202 with a node that exists — kubectl edit rg orders-db -n shop
  - Replace n214 with a node that exists — kubectl edit rg orders-db -n shop
look again: 15s
