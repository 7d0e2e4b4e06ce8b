steps: []
verdict: "NO — The group has 1 of 3 owners online and needs 2. Missing: n2 (no Node object), n3 (no Node object)."
active: "nowhere, epoch 3"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: "FALSE VotesMissing — The group has 1 of 3 owners online and needs 2. Missing: n2 (no Node object), n3 (no Node object)."
  Quorate: "FALSE VotesMissing — The group has 1 of 3 owners online and needs 2. Missing: n2 (no Node object), n3 (no Node object)."
  Active: "FALSE Suspended — Quorum is lost. The group has 1 of 3 owners online and needs 2. Missing: n2 (no Node object), n3 (no Node object)."
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: "TRUE VotesMissing — Quorum is lost, and all pods are proven stopped. The group resumes automatically when quorum is restored."
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
  OwnersSelected: "FALSE ReplacementPending — Owner n2 no longer exists; n3 no longer exists. The operator has a new leader, which waits for the agents of all nodes to connect."
votes:
  n1: "counted, READY Eligible"
  n2: "missing, IMPOSSIBLE NodeMissing — Node n2 does not exist."
  n3: "missing, IMPOSSIBLE NodeMissing — Node n3 does not exist."
not done:
  - "Start: Waiting — Nothing starts without quorum. The group has 1 of 3 owners online and needs 2. Missing: n2 (no Node object), n3 (no Node object)."
look again: 15s
