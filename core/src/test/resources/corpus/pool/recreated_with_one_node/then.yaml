steps: []
verdict: "NO — The group has 0 of 3 owners online and needs 2. Missing: n1 (no Node object), n2 (no Node object), n3 (no Node object)."
active: "nowhere, epoch 3"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: "FALSE OwnersGone — Quorum cannot be restored automatically. Owner n1 no longer exists; n2 no longer exists; n3 no longer exists. The selector pool=db matches 1 node. A new owner must be Ready, schedulable and not about to be removed. Add such nodes, or correct spec.owners.selector."
  Quorate: "FALSE VotesMissing — The group has 0 of 3 owners online and needs 2. Missing: n1 (no Node object), n2 (no Node object), n3 (no Node object). Owner n1 no longer exists; n2 no longer exists; n3 no longer exists. The selector pool=db matches 1 node. A new owner must be Ready, schedulable and not about to be removed. Add such nodes, or correct spec.owners.selector."
  Active: "FALSE Suspended — Quorum is lost. The group has 0 of 3 owners online and needs 2. Missing: n1 (no Node object), n2 (no Node object), n3 (no Node object)."
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: "TRUE VotesMissing — Quorum is lost, and all pods are proven stopped. The group resumes once enough of its owners exist."
  Stalled: "TRUE OwnersGone — Quorum cannot be restored automatically. Owner n1 no longer exists; n2 no longer exists; n3 no longer exists. The selector pool=db matches 1 node. A new owner must be Ready, schedulable and not about to be removed. Add such nodes, or correct spec.owners.selector."
  ReadyToFailOver: FALSE NotActive
  OwnersSelected: "FALSE TooFewCandidates — Owner n1 no longer exists; n2 no longer exists; n3 no longer exists. The selector pool=db matches 1 node. A new owner must be Ready, schedulable and not about to be removed. Add such nodes, or correct spec.owners.selector."
votes:
  n1: "missing, IMPOSSIBLE NodeMissing — Node n1 does not exist."
  n2: "missing, IMPOSSIBLE NodeMissing — Node n2 does not exist."
  n3: "missing, IMPOSSIBLE NodeMissing — Node n3 does not exist."
not done:
  - "Start: Waiting — Nothing starts without quorum. The group has 0 of 3 owners online and needs 2. Missing: n1 (no Node object), n2 (no Node object), n3 (no Node object)."
  - "Start on n1: NodeMissing — Node n1 does not exist."
  - "Start on n2: NodeMissing — Node n2 does not exist."
  - "Start on n3: NodeMissing — Node n3 does not exist."
advice:
  - "Add 2 nodes that match pool=db, or correct spec.owners.selector. An autoscaler adds no node for a gated pod or a standby; placeholder pods make it keep enough — kubectl get nodes --show-labels"
look again: 15s
