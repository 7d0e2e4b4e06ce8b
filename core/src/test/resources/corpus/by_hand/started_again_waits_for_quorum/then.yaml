steps: []
verdict: "NO — 1 of 3 owners online, 2 needed; missing: n208 (Lease silent), n214 (Lease silent)"
active: "nowhere, epoch 2"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: "FALSE VotesMissing — 1 of 3 owners online, 2 needed; missing: n208 (Lease silent), n214 (Lease silent)"
  Quorate: "FALSE VotesMissing — 1 of 3 owners online, 2 needed; missing: n208 (Lease silent), n214 (Lease silent)"
  Active: "FALSE Suspended — no quorum: 1 of 3 owners online, 2 needed; missing: n208 (Lease silent), n214 (Lease silent)"
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: "TRUE VotesMissing — stopped, proven; resumes by itself when quorum is back"
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, READY Eligible"
  n208: "missing, IMPOSSIBLE NodeSilent — Lease silent; boot id boot-1"
  n214: "missing, IMPOSSIBLE NodeSilent — Lease silent; boot id boot-1"
not done:
  - "Start: Waiting — waits for quorum: 1 of 3 owners online, 2 needed; missing: n208 (Lease silent), n214 (Lease silent)"
look again: 15s
