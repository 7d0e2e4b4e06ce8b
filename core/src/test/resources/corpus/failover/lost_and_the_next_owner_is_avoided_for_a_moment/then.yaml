steps:
  - write group record: "Released: the claim on n202 ends, NodeSilent"
    epoch: 1
    owners: "n202, n208, n214"
    claim: released n202 in boot-1 because NodeSilent
    instances:
      - "db-0 on n202, epoch 1, admitted"
    avoided:
      - "n208 until 2026-11-23T12:02:00Z, 3 failures of main"
verdict: "YES — 2 of 3 owners online, 2 needed; missing: n202 (Lease silent)"
active: "n202, epoch 1"
resources:
  - "main: db-0 InDoubt"
conditions:
  Ready: FALSE NodeSilent — n202 sends no heartbeats
  Quorate: "TRUE Majority — 2 of 3 owners online, 2 needed; missing: n202 (Lease silent)"
  Active: UNKNOWN NodeSilent — n202 sends no heartbeats
  Exclusive: FALSE EvidenceMissing — db-0 may still run on n202 (Lease silent).
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NoMargin — the loss of n208 or n214 would cost the quorum
votes:
  n202: "missing, IMPOSSIBLE NodeSilent — Lease silent; boot id boot-1"
  n208: "counted, DELAYED Avoided — 3 failures of main; avoided until 2026-11-23T12:02:00Z"
  n214: "counted, IMPOSSIBLE Cordoned — cordoned: votes, but is not made active"
in doubt:
  - "db-0 on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
look again: 15s
