steps: []
verdict: "YES — 2 of 3 owners online, 2 needed; missing: n202 (lost by the group's other nodes)"
active: "n202, epoch 1"
resources:
  - "main: db-0 InDoubt"
conditions:
  Ready: "FALSE FenceNeeded — db-0 may still run on n202 (lost by the group's other nodes). Switch n202 off, make sure that it is off, then: kubectl quorate confirm-stopped n202 --boot-id boot-1"
  Quorate: "TRUE Majority — 2 of 3 owners online, 2 needed; missing: n202 (lost by the group's other nodes)"
  Active: UNKNOWN NodeSilent — n202 is lost by the group's other nodes
  Exclusive: FALSE EvidenceMissing — db-0 may still run on n202 (lost by the group's other nodes).
  Suspended: FALSE Quorate
  Stalled: "TRUE FenceNeeded — db-0 may still run on n202 (lost by the group's other nodes). Switch n202 off, make sure that it is off, then: kubectl quorate confirm-stopped n202 --boot-id boot-1"
  ReadyToFailOver: FALSE NoMargin — the loss of n208 or n214 would cost the quorum
votes:
  n202: "missing, IMPOSSIBLE NodeSilent — lost by the group's other nodes; boot id boot-1"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-0 on n202, settled by StopProof, NodeFenced, Attested"
not done:
  - "Failover from n202: EvidenceMissing — Switch n202 off, make sure that it is off, then: kubectl quorate confirm-stopped n202 --boot-id boot-1"
look again: 15s
