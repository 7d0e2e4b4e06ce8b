steps:
  - write node record n208: the node is no longer an owner
    is: down in boot-1
  - write node record n214: the node is no longer an owner
    is: down in boot-1
verdict: "NO — The group has 1 of 3 owners online and needs 2. Missing: n208 (no Node object), n214 (no Node object)."
active: "nowhere, epoch 1"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: "FALSE VotesMissing — The group has 1 of 3 owners online and needs 2. Missing: n208 (no Node object), n214 (no Node object)."
  Quorate: "FALSE VotesMissing — The group has 1 of 3 owners online and needs 2. Missing: n208 (no Node object), n214 (no Node object)."
  Active: "FALSE Suspended — Quorum is lost. The group has 1 of 3 owners online and needs 2. Missing: n208 (no Node object), n214 (no Node object)."
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: "TRUE VotesMissing — Quorum is lost, and all pods are proven stopped. The group resumes automatically when quorum is restored."
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, READY Eligible"
  n208: "missing, IMPOSSIBLE NodeMissing — Node n208 does not exist."
  n214: "missing, IMPOSSIBLE NodeMissing — Node n214 does not exist."
not done:
  - "Start: Waiting — Nothing starts without quorum. The group has 1 of 3 owners online and needs 2. Missing: n208 (no Node object), n214 (no Node object)."
advice:
  - Replace n208 with a node that exists — kubectl edit rg orders-db -n shop
  - Replace n214 with a node that exists — kubectl edit rg orders-db -n shop
look again: 15s
