steps:
  - write group record: "Deletion: db-0 on n202 is deleted, and not proven stopped yet"
    epoch: 1
    owners: "n202, n208, n214"
    claim: released n202 in boot-1 because QuorumLost
    instances:
      - "db-0 on n202, epoch 1, stopping in boot-1"
verdict: "NO — 0 of 3 owners online, 2 needed; missing: n202 (Lease silent), n208 (Lease silent), n214 (Lease silent)"
active: "nowhere, epoch 1"
resources:
  - "main: db-0 InDoubt"
conditions:
  Ready: "FALSE VotesMissing — 0 of 3 owners online, 2 needed; missing: n202 (Lease silent), n208 (Lease silent), n214 (Lease silent)"
  Quorate: "FALSE VotesMissing — 0 of 3 owners online, 2 needed; missing: n202 (Lease silent), n208 (Lease silent), n214 (Lease silent)"
  Active: "FALSE Suspended — no quorum: 0 of 3 owners online, 2 needed; missing: n202 (Lease silent), n208 (Lease silent), n214 (Lease silent)"
  Exclusive: FALSE EvidenceMissing — db-0 may still run on n202 (Lease silent).
  Suspended: FALSE StopNotProven — db-0 on n202 may be running; the stop is not proven yet
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "missing, IMPOSSIBLE NodeSilent — Lease silent; boot id boot-1"
  n208: "missing, IMPOSSIBLE NodeSilent — Lease silent; boot id boot-1"
  n214: "missing, IMPOSSIBLE NodeSilent — Lease silent; boot id boot-1"
in doubt:
  - "db-0 on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start: Waiting — waits for quorum: 0 of 3 owners online, 2 needed; missing: n202 (Lease silent), n208 (Lease silent), n214 (Lease silent)"
  - "Start on n202: NodeSilent — Lease silent; boot id boot-1"
  - "Start on n208: NodeSilent — Lease silent; boot id boot-1"
  - "Start on n214: NodeSilent — Lease silent; boot id boot-1"
look again: 15s
