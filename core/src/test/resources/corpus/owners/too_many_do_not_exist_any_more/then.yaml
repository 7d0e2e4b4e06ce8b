steps: []
verdict: "NO — 1 of 3 owners online, 2 needed; missing: n202 (no such node), n208 (no such node)"
active: "nowhere, epoch 2"
resources: []
conditions:
  Ready: "FALSE OwnersGone — the quorum does not come back by itself: spec.nodes names n202 and n208, which do not exist: name their successors, with kubectl -n shop patch rg orders-db --type=merge -p '{\"spec\":{\"nodes\":[\"NODE\",\"NODE\",\"n214\"]}}'"
  Quorate: "FALSE VotesMissing — 1 of 3 owners online, 2 needed; missing: n202 (no such node), n208 (no such node); spec.nodes names n202 and n208, which do not exist: name their successors"
  Active: "FALSE Suspended — no quorum: 1 of 3 owners online, 2 needed; missing: n202 (no such node), n208 (no such node)"
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: "TRUE VotesMissing — stopped, proven; resumes once spec.nodes names enough nodes that exist"
  Stalled: "TRUE OwnersGone — the quorum does not come back by itself: spec.nodes names n202 and n208, which do not exist: name their successors, with kubectl -n shop patch rg orders-db --type=merge -p '{\"spec\":{\"nodes\":[\"NODE\",\"NODE\",\"n214\"]}}'"
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "missing, IMPOSSIBLE NodeMissing — no such node"
  n208: "missing, IMPOSSIBLE NodeMissing — no such node"
  n214: "counted, READY Eligible"
not done:
  - "Start: Waiting — waits for quorum: 1 of 3 owners online, 2 needed; missing: n202 (no such node), n208 (no such node)"
  - "Start on n202: NodeMissing — no such node"
  - "Start on n208: NodeMissing — no such node"
look again: 15s
