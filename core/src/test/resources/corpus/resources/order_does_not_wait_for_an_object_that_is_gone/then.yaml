steps:
  - delete db-0: QuorumLost
verdict: "NO — 1 of 3 owners online, 2 needed; missing: n208 (Lease silent), n214 (Lease silent)"
active: "nowhere, epoch 1"
resources:
  - "db: db-0 Stopping"
  - "exporter: exporter-0 InDoubt"
conditions:
  Ready: "FALSE VotesMissing — 1 of 3 owners online, 2 needed; missing: n208 (Lease silent), n214 (Lease silent)"
  Quorate: "FALSE VotesMissing — 1 of 3 owners online, 2 needed; missing: n208 (Lease silent), n214 (Lease silent)"
  Active: "FALSE Suspended — no quorum: 1 of 3 owners online, 2 needed; missing: n208 (Lease silent), n214 (Lease silent)"
  Exclusive: "FALSE EvidenceMissing — db-0 may still run on n202 (online), exporter-0 may still run on n202 (online)."
  Suspended: "FALSE StopNotProven — db-0 on n202, exporter-0 on n202 may be running; the stop is not proven yet"
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, READY Eligible"
  n208: "missing, IMPOSSIBLE NodeSilent — Lease silent; boot id boot-1"
  n214: "missing, IMPOSSIBLE NodeSilent — Lease silent; boot id boot-1"
in doubt:
  - "db-0 on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
  - "exporter-0 on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start: Waiting — waits for quorum: 1 of 3 owners online, 2 needed; missing: n208 (Lease silent), n214 (Lease silent)"
look again: 15s
