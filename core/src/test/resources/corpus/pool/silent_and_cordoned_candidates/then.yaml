steps: []
verdict: "YES — The group has 2 of 3 owners online and needs 2. Missing: n2 (no Node object)."
active: "n1, epoch 3"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: TRUE Active — The group is active on n1 under epoch 3.
  Quorate: "TRUE Majority — The group has 2 of 3 owners online and needs 2. Missing: n2 (no Node object)."
  Active: TRUE InstancesReady — db-0 is ready on n1.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NoMargin — The group would lose quorum if n1 or n3 failed.
  OwnersSelected: "FALSE TooFewCandidates — Owner n2 no longer exists. The selector pool=db matches 4 nodes. A new owner must be Ready, schedulable and not about to be removed. Add such nodes, or correct spec.owners.selector."
votes:
  n1: "counted, ACTIVE Claimed"
  n2: "missing, IMPOSSIBLE NodeMissing — Node n2 does not exist."
  n3: "counted, READY Eligible"
advice:
  - "Add 1 node that matches pool=db, or correct spec.owners.selector. An autoscaler adds no node for a gated pod or a standby; placeholder pods make it keep enough — kubectl get nodes --show-labels"
look again: on the next event
