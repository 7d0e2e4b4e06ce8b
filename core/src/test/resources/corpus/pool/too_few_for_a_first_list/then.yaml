steps: []
verdict: NO — The group has 0 of 0 owners online and needs 1.
active: "nowhere, epoch 0"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: "FALSE TooFewCandidates — The group needs 3 owners, but has only these candidates: n1, n2. The selector pool=db matches 3 nodes. A new owner must be Ready, schedulable and not about to be removed. Add such nodes, or correct spec.owners.selector."
  Quorate: "FALSE TooFewCandidates — The group needs 3 owners, but has only these candidates: n1, n2. The selector pool=db matches 3 nodes. A new owner must be Ready, schedulable and not about to be removed. Add such nodes, or correct spec.owners.selector."
  Active: "FALSE TooFewCandidates — The group needs 3 owners, but has only these candidates: n1, n2. The selector pool=db matches 3 nodes. A new owner must be Ready, schedulable and not about to be removed. Add such nodes, or correct spec.owners.selector."
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: "FALSE TooFewCandidates — The group needs 3 owners, but has only these candidates: n1, n2. The selector pool=db matches 3 nodes. A new owner must be Ready, schedulable and not about to be removed. Add such nodes, or correct spec.owners.selector."
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
  OwnersSelected: "FALSE TooFewCandidates — The group needs 3 owners, but has only these candidates: n1, n2. The selector pool=db matches 3 nodes. A new owner must be Ready, schedulable and not about to be removed. Add such nodes, or correct spec.owners.selector."
votes: {}
not done:
  - "Start: Waiting — Nothing starts without quorum. The group has 0 of 0 owners online and needs 1."
advice:
  - "Add 1 node that matches pool=db, or correct spec.owners.selector. An autoscaler adds no node for a gated pod or a standby; placeholder pods make it keep enough — kubectl get nodes --show-labels"
look again: 15s
