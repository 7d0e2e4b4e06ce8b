steps: []
verdict: "NO — The group has 1 of 3 owners online and needs 2. Missing: n2 (no Node object), n3 (no Node object)."
active: "nowhere, epoch 3"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: "FALSE OwnersGone — Quorum cannot be restored automatically. Owner n2 no longer exists; n3 no longer exists. An agent knows epoch 7, which is later than the group's record, as after a restore of etcd. Replace spec.owners with spec.nodes that lists the group's last owners, and change it back once the group runs."
  Quorate: "FALSE VotesMissing — The group has 1 of 3 owners online and needs 2. Missing: n2 (no Node object), n3 (no Node object). Owner n2 no longer exists; n3 no longer exists. An agent knows epoch 7, which is later than the group's record, as after a restore of etcd. Replace spec.owners with spec.nodes that lists the group's last owners, and change it back once the group runs."
  Active: "FALSE Suspended — Quorum is lost. The group has 1 of 3 owners online and needs 2. Missing: n2 (no Node object), n3 (no Node object)."
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: "TRUE VotesMissing — Quorum is lost, and all pods are proven stopped. The group resumes once enough of its owners exist."
  Stalled: "TRUE OwnersGone — Quorum cannot be restored automatically. Owner n2 no longer exists; n3 no longer exists. An agent knows epoch 7, which is later than the group's record, as after a restore of etcd. Replace spec.owners with spec.nodes that lists the group's last owners, and change it back once the group runs."
  ReadyToFailOver: FALSE NotActive
  OwnersSelected: "FALSE ReplacementPending — Owner n2 no longer exists; n3 no longer exists. An agent knows epoch 7, which is later than the group's record, as after a restore of etcd. Replace spec.owners with spec.nodes that lists the group's last owners, and change it back once the group runs."
votes:
  n1: "counted, READY Eligible"
  n2: "missing, IMPOSSIBLE NodeMissing — Node n2 does not exist."
  n3: "missing, IMPOSSIBLE NodeMissing — Node n3 does not exist."
not done:
  - "Start: Waiting — Nothing starts without quorum. The group has 1 of 3 owners online and needs 2. Missing: n2 (no Node object), n3 (no Node object)."
advice:
  - Do what the condition Stalled says — kubectl -n shop describe rg orders-db
look again: 15s
