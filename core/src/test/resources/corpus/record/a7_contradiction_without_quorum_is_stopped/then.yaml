steps:
  - delete db-1: QuorumLost
verdict: "NO — 2 of 3 owners online, 3 needed; missing: n214 (Lease silent)"
active: "nowhere, epoch 1"
resources:
  - "main: db-0 InDoubt"
conditions:
  Ready: "FALSE VotesMissing — 2 of 3 owners online, 3 needed; missing: n214 (Lease silent)"
  Quorate: "FALSE VotesMissing — 2 of 3 owners online, 3 needed; missing: n214 (Lease silent)"
  Active: "FALSE Suspended — no quorum: 2 of 3 owners online, 3 needed; missing: n214 (Lease silent)"
  Exclusive: "FALSE EvidenceMissing — db-0 may still run on n202 (another machine now), db-1 may still run on n208 (online)."
  Suspended: "FALSE StopNotProven — db-0 on n202, db-1 on n208 may be running; the stop is not proven yet"
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "missing, IMPOSSIBLE NodeSilent — Lease silent; boot id boot-1"
in doubt:
  - "db-0 on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
  - "db-1 on n208, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start: Waiting — waits for quorum: 2 of 3 owners online, 3 needed; missing: n214 (Lease silent)"
look again: 15s
