steps:
  - write node record n1: the node is no longer an owner
    is: down in boot-1
  - write node record n2: the node is no longer an owner
    is: down in boot-1
  - write node record n3: the node is no longer an owner
    is: down in boot-1
  - write group record: "OwnersChanged: The group's owners are now n5, n4, n6, because n1 no longer exists; n2 no longer exists; n3 no longer exists."
    epoch: 3
    owners: "n5, n4, n6"
    claim: released n1 in boot-1 because QuorumLost
verdict: "NO — The group has 0 of 3 owners online and needs 2. Missing: n1 (no Node object), n2 (no Node object), n3 (no Node object)."
active: "nowhere, epoch 3"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: "FALSE VotesMissing — The group has 0 of 3 owners online and needs 2. Missing: n1 (no Node object), n2 (no Node object), n3 (no Node object)."
  Quorate: "FALSE VotesMissing — The group has 0 of 3 owners online and needs 2. Missing: n1 (no Node object), n2 (no Node object), n3 (no Node object)."
  Active: "FALSE Suspended — Quorum is lost. The group has 0 of 3 owners online and needs 2. Missing: n1 (no Node object), n2 (no Node object), n3 (no Node object)."
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: "TRUE VotesMissing — Quorum is lost, and all pods are proven stopped. The group resumes automatically when quorum is restored."
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
  OwnersSelected: FALSE ReplacementPending — Owner n1 no longer exists; n2 no longer exists; n3 no longer exists. The owners are being changed.
votes:
  n1: "missing, IMPOSSIBLE NodeMissing — Node n1 does not exist."
  n2: "missing, IMPOSSIBLE NodeMissing — Node n2 does not exist."
  n3: "missing, IMPOSSIBLE NodeMissing — Node n3 does not exist."
not done:
  - "Start: Waiting — Nothing starts without quorum. The group has 0 of 3 owners online and needs 2. Missing: n1 (no Node object), n2 (no Node object), n3 (no Node object)."
  - "Start on n1: NodeMissing — Node n1 does not exist."
  - "Start on n2: NodeMissing — Node n2 does not exist."
  - "Start on n3: NodeMissing — Node n3 does not exist."
look again: 15s
