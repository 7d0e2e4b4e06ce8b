steps:
  - write group record: "Released: the claim on n202 ends, NodeMissing"
    epoch: 1
    owners: "n202, n208, n214"
    claim: released n202 in boot-1 because NodeMissing
    instances:
      - "db-0 on n202, epoch 1, admitted"
verdict: "YES — 2 of 3 owners online, 2 needed; missing: n202 (no such node)"
active: "n202, epoch 1"
resources:
  - "main: db-0 InDoubt"
conditions:
  Ready: FALSE NodeSilent — n202 sends no heartbeats
  Quorate: "TRUE Majority — 2 of 3 owners online, 2 needed; missing: n202 (no such node)"
  Active: UNKNOWN NodeSilent — n202 sends no heartbeats
  Exclusive: FALSE EvidenceMissing — db-0 may still run on n202 (no such node).
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NoMargin — the loss of n208 or n214 would cost the quorum
votes:
  n202: "missing, IMPOSSIBLE NodeMissing — no such node"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-0 on n202, settled by StopProof, NodeDeleted"
look again: 15s
