steps: []
verdict: "YES — 2 of 3 owners online, 2 needed; missing: n202 (Lease silent)"
active: "n202, epoch 1"
resources:
  - "main: db-0 InDoubt"
conditions:
  Ready: "FALSE FenceNeeded — db-0 may still run on n202 (Lease silent). The other nodes may still vote for it: see what keeps it from the API server, or switch n202 off: without votes of the other nodes the group leaves it by itself. If it does not, make sure that it is off, then: kubectl taint node n202 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute, or: kubectl quorate confirm-stopped n202 --boot-id boot-1"
  Quorate: "TRUE Majority — 2 of 3 owners online, 2 needed; missing: n202 (Lease silent)"
  Active: UNKNOWN NodeSilent — n202 sends no heartbeats
  Exclusive: FALSE EvidenceMissing — db-0 may still run on n202 (Lease silent).
  Suspended: FALSE Quorate
  Stalled: "TRUE FenceNeeded — db-0 may still run on n202 (Lease silent). The other nodes may still vote for it: see what keeps it from the API server, or switch n202 off: without votes of the other nodes the group leaves it by itself. If it does not, make sure that it is off, then: kubectl taint node n202 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute, or: kubectl quorate confirm-stopped n202 --boot-id boot-1"
  ReadyToFailOver: FALSE NoMargin — the loss of n208 or n214 would cost the quorum
votes:
  n202: "missing, IMPOSSIBLE NodeSilent — Lease silent; boot id boot-1"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-0 on n202, settled by StopProof, NodeFenced, OutOfService, Attested, SelfFenced"
not done:
  - "Failover from n202: EvidenceMissing — The other nodes may still vote for it: see what keeps it from the API server, or switch n202 off: without votes of the other nodes the group leaves it by itself. If it does not, make sure that it is off, then: kubectl taint node n202 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute, or: kubectl quorate confirm-stopped n202 --boot-id boot-1"
look again: 15s
