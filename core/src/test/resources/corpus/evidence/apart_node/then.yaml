steps:
  - write group record: "Released: the claim on n202 ends, NodeSilent"
    epoch: 1
    owners: "n202, n208, n214"
    claim: released n202 in boot-1 because NodeSilent
    instances:
      - "db-0 on n202, epoch 1, admitted"
    votes: "halt [db-0]"
verdict: "YES — 2 of 3 owners online, 2 needed; missing: n202 (lost by the group's other nodes)"
active: "n202, epoch 1"
resources:
  - "main: db-0 InDoubt"
conditions:
  Ready: FALSE NodeSilent — n202 is lost by the group's other nodes
  Quorate: "TRUE Majority — 2 of 3 owners online, 2 needed; missing: n202 (lost by the group's other nodes)"
  Active: UNKNOWN NodeSilent — n202 is lost by the group's other nodes
  Exclusive: FALSE EvidenceMissing — db-0 may still run on n202 (lost by the group's other nodes).
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NoMargin — the loss of n208 or n214 would cost the quorum
votes:
  n202: "missing, IMPOSSIBLE NodeSilent — lost by the group's other nodes; boot id boot-1"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-0 on n202, settled by StopProof, NodeFenced, OutOfService, Attested, SelfFenced"
look again: 15s
