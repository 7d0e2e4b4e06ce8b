steps: []
verdict: "NO — 2 of 4 owners online, 3 needed; missing: n202 (Lease silent), n208 (Lease silent)"
active: "nowhere, epoch 0"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: "FALSE VotesMissing — 2 of 4 owners online, 3 needed; missing: n202 (Lease silent), n208 (Lease silent)"
  Quorate: "FALSE VotesMissing — 2 of 4 owners online, 3 needed; missing: n202 (Lease silent), n208 (Lease silent)"
  Active: "FALSE Suspended — no quorum: 2 of 4 owners online, 3 needed; missing: n202 (Lease silent), n208 (Lease silent)"
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: "TRUE VotesMissing — stopped, proven; resumes by itself when quorum is back"
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "missing, IMPOSSIBLE NodeSilent — Lease silent; boot id boot-1"
  n208: "missing, IMPOSSIBLE NodeSilent — Lease silent; boot id boot-1"
  n214: "counted, READY Eligible"
  n216: "counted, READY Eligible"
not done:
  - "Start: Waiting — waits for quorum: 2 of 4 owners online, 3 needed; missing: n202 (Lease silent), n208 (Lease silent)"
  - "Start on n202: NodeSilent — Lease silent; boot id boot-1"
  - "Start on n208: NodeSilent — Lease silent; boot id boot-1"
look again: 15s
