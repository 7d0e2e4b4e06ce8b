steps: []
verdict: "NO — 1 of 3 owners online, 2 needed; missing: n202 (no such node), n208 (no such node)"
active: "nowhere, epoch 2"
resources: []
conditions:
  Ready: "FALSE VotesMissing — 1 of 3 owners online, 2 needed; missing: n202 (no such node), n208 (no such node); spec.nodes names n202, which does not exist: name its successor"
  Quorate: "FALSE VotesMissing — 1 of 3 owners online, 2 needed; missing: n202 (no such node), n208 (no such node); spec.nodes names n202, which does not exist: name its successor"
  Active: "FALSE Suspended — no quorum: 1 of 3 owners online, 2 needed; missing: n202 (no such node), n208 (no such node)"
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: "TRUE VotesMissing — stopped, proven; resumes by itself when quorum is back"
  Stalled: FALSE NoPersonNeeded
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
