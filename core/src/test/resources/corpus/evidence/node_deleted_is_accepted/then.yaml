steps:
  - write group record: "Evidence: db-0 on n202 has stopped (NodeDeleted)"
    epoch: 1
    owners: "n202, n208, n214"
    claim: released n202 in boot-1 because NodeSilent
    instances:
      - "db-0 on n202, epoch 1, stopped by NodeDeleted of n202"
verdict: "YES — 2 of 3 owners online, 2 needed; missing: n202 (no such node)"
active: "nowhere, epoch 1"
resources:
  - "main: db-0 InDoubt"
conditions:
  Ready: FALSE EvidenceMissing — db-0 may still run on n202 (no such node).
  Quorate: "TRUE Majority — 2 of 3 owners online, 2 needed; missing: n202 (no such node)"
  Active: FALSE EvidenceMissing — db-0 may still run on n202 (no such node).
  Exclusive: FALSE EvidenceMissing — db-0 may still run on n202 (no such node).
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "missing, IMPOSSIBLE NodeMissing — no such node"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-0 on n202, settled by StopProof, NodeDeleted"
not done:
  - "Start: EvidenceMissing — db-0 on n202 is not proven stopped"
  - "Start on n202: NodeMissing — no such node"
look again: 15s
