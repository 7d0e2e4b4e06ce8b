steps: []
verdict: NO — The group has 0 of 0 owners online and needs 1.
active: "nowhere, epoch 0"
resources: []
conditions:
  Ready: "FALSE TooFewCandidates — The group needs 3 owners, but has no candidate. The selector pool=db matches 0 nodes. A new owner must be Ready, schedulable and not about to be removed. Add such nodes, or correct spec.owners.selector."
  Quorate: "FALSE TooFewCandidates — The group needs 3 owners, but has no candidate. The selector pool=db matches 0 nodes. A new owner must be Ready, schedulable and not about to be removed. Add such nodes, or correct spec.owners.selector."
  Active: "FALSE TooFewCandidates — The group needs 3 owners, but has no candidate. The selector pool=db matches 0 nodes. A new owner must be Ready, schedulable and not about to be removed. Add such nodes, or correct spec.owners.selector."
  Exclusive: "FALSE NotGated — db-0 on n1 never passed the scheduling gate and may be running. The group adopts such a pod in place once it is the only instance and runs on an online owner. Otherwise, delete the pod."
  Suspended: "FALSE TooFewCandidates — The group needs 3 owners, but has no candidate. The selector pool=db matches 0 nodes. A new owner must be Ready, schedulable and not about to be removed. Add such nodes, or correct spec.owners.selector."
  Stalled: "TRUE TooFewCandidates — The group needs 3 owners, but has no candidate. The selector pool=db matches 0 nodes. A new owner must be Ready, schedulable and not about to be removed. Add such nodes, or correct spec.owners.selector."
  ReadyToFailOver: FALSE NotActive
  OwnersSelected: "FALSE TooFewCandidates — The group needs 3 owners, but has no candidate. The selector pool=db matches 0 nodes. A new owner must be Ready, schedulable and not about to be removed. Add such nodes, or correct spec.owners.selector."
votes: {}
not done:
  - "Start: Waiting — Nothing starts without quorum. The group has 0 of 0 owners online and needs 1."
advice:
  - "Add 3 nodes that match pool=db, or correct spec.owners.selector. An autoscaler adds no node for a gated pod or a standby; placeholder pods make it keep enough — kubectl get nodes --show-labels"
look again: 15s
