steps:
  - write group record: "Released: The group released its claim on n202 because the Node object n202 was deleted (NodeMissing)."
    epoch: 1
    owners: "n202, n208, n214"
    claim: released n202 in boot-1 because NodeMissing
    instances:
      - "db-0 on n202, epoch 1, admitted"
verdict: "YES — The group has 2 of 3 owners online and needs 2. Missing: n202 (no Node object)."
active: "n202, epoch 1"
resources:
  - "main: db-0 InDoubt"
conditions:
  Ready: FALSE NodeSilent — Node n202 does not exist. Node n202 was declared down at 2026-11-23T11:59:00Z.
  Quorate: "TRUE Majority — The group has 2 of 3 owners online and needs 2. Missing: n202 (no Node object)."
  Active: UNKNOWN NodeSilent — Node n202 does not exist. Node n202 was declared down at 2026-11-23T11:59:00Z.
  Exclusive: FALSE EvidenceMissing — db-0 may still be running on n202 (no Node object).
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NoMargin — The group would lose quorum if n208 or n214 failed.
votes:
  n202: "missing, IMPOSSIBLE NodeMissing — Node n202 does not exist."
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-0 on n202, settled by StopProof, NodeDeleted"
advice:
  - Replace n202 with a node that exists — kubectl edit rg orders-db -n shop
look again: 15s
