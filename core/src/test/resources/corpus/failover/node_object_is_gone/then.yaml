steps: []
verdict: "YES — 2 of 3 owners online, 2 needed; missing: n202 (no such node)"
active: "n202, epoch 1"
resources:
  - "main: db-0 InDoubt"
conditions:
  Ready: "FALSE FenceNeeded — db-0 may still run on n202 (no such node). There is no Node object n202 any more: bring that machine back under its name; its kubelet then tells that the pod has stopped; or make sure that it is off, then: kubectl quorate confirm-stopped n202 --boot-id boot-1"
  Quorate: "TRUE Majority — 2 of 3 owners online, 2 needed; missing: n202 (no such node)"
  Active: UNKNOWN NodeSilent — n202 sends no heartbeats
  Exclusive: FALSE EvidenceMissing — db-0 may still run on n202 (no such node).
  Suspended: FALSE Quorate
  Stalled: "TRUE FenceNeeded — db-0 may still run on n202 (no such node). There is no Node object n202 any more: bring that machine back under its name; its kubelet then tells that the pod has stopped; or make sure that it is off, then: kubectl quorate confirm-stopped n202 --boot-id boot-1"
  ReadyToFailOver: FALSE NoMargin — the loss of n208 or n214 would cost the quorum
votes:
  n202: "missing, IMPOSSIBLE NodeMissing — no such node"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-0 on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Failover from n202: EvidenceMissing — There is no Node object n202 any more: bring that machine back under its name; its kubelet then tells that the pod has stopped; or make sure that it is off, then: kubectl quorate confirm-stopped n202 --boot-id boot-1"
look again: 15s
