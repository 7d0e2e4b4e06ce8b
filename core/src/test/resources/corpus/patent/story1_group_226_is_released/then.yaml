steps:
  - write group record: "Released: the claim on n208 ends, NodeSilent"
    epoch: 1
    owners: "n208, n210, n212"
    claim: released n208 in boot-1 because NodeSilent
    instances:
      - "db-0 on n208, epoch 1, admitted"
verdict: "YES — 2 of 3 owners online, 2 needed; missing: n208 (Lease silent)"
active: "n208, epoch 1"
resources:
  - "main: db-0 InDoubt"
conditions:
  Ready: FALSE NodeSilent — n208 sends no heartbeats
  Quorate: "TRUE Majority — 2 of 3 owners online, 2 needed; missing: n208 (Lease silent)"
  Active: UNKNOWN NodeSilent — n208 sends no heartbeats
  Exclusive: FALSE EvidenceMissing — db-0 may still run on n208 (Lease silent).
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NoMargin — the loss of n210 or n212 would cost the quorum
votes:
  n208: "missing, IMPOSSIBLE NodeSilent — Lease silent; boot id boot-1"
  n210: "counted, READY Eligible"
  n212: "counted, READY Eligible"
in doubt:
  - "db-0 on n208, settled by StopProof, NodeFenced, OutOfService, Attested"
look again: 15s
