steps:
  - write group record: "Released: the claim on n202 ends, QuorumLost"
    epoch: 1
    owners: "n202, n208"
    claim: released n202 in boot-1 because QuorumLost
    instances:
      - "db-0 on n202, epoch 1, admitted"
verdict: "NO — 0 of 2 owners online, 1 needed; missing: n202 (Lease silent), n208 (Lease silent)"
active: "n202, epoch 1"
resources:
  - "main: db-0 InDoubt"
conditions:
  Ready: "FALSE VotesMissing — 0 of 2 owners online, 1 needed; missing: n202 (Lease silent), n208 (Lease silent)"
  Quorate: "FALSE VotesMissing — 0 of 2 owners online, 1 needed; missing: n202 (Lease silent), n208 (Lease silent)"
  Active: UNKNOWN NodeSilent — n202 sends no heartbeats
  Exclusive: FALSE EvidenceMissing — db-0 may still run on n202 (Lease silent).
  Suspended: FALSE StopNotProven — db-0 on n202 may be running; the stop is not proven yet
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NotQuorate — 0 of 2 owners online, 1 needed; missing: n202 (Lease silent), n208 (Lease silent)"
votes:
  n202: "missing, IMPOSSIBLE NodeSilent — Lease silent; boot id boot-1"
  n208: "missing, IMPOSSIBLE NodeSilent — Lease silent; boot id boot-1"
in doubt:
  - "db-0 on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start: Waiting — waits for quorum: 0 of 2 owners online, 1 needed; missing: n202 (Lease silent), n208 (Lease silent)"
look again: 15s
