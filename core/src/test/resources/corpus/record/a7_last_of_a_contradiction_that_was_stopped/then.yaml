steps:
  - write group record: "Rebuilt: The group's record was rebuilt because all pods that may be running now belong to one claim."
    epoch: 4
    owners: "n202, n208, n214"
    claim: released n202 in boot-1 because Stopped
    instances:
      - "db-a on n202, epoch 3, admitted"
    history:
      - 4 Rebuild to n202 because Rebuilt
verdict: "YES — The group has 2 of 3 owners online and needs 2. Missing: n202 (no heartbeats)."
active: "nowhere, epoch 4"
resources:
  - "main: db-a InDoubt"
conditions:
  Ready: "FALSE FenceNeeded — db-a may still be running on n202 (no heartbeats). Node n202 was declared down at 2026-11-23T11:59:00Z. Power off n202. Make sure that the machine is off, then run `kubectl quorate confirm-stopped n202 --boot-id boot-1` or `kubectl taint node n202 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute`."
  Quorate: "TRUE Majority — The group has 2 of 3 owners online and needs 2. Missing: n202 (no heartbeats)."
  Active: FALSE EvidenceMissing — db-a may still be running on n202 (no heartbeats). Node n202 was declared down at 2026-11-23T11:59:00Z.
  Exclusive: FALSE EvidenceMissing — db-a may still be running on n202 (no heartbeats).
  Suspended: FALSE Quorate
  Stalled: "TRUE FenceNeeded — db-a may still be running on n202 (no heartbeats). Node n202 was declared down at 2026-11-23T11:59:00Z. Power off n202. Make sure that the machine is off, then run `kubectl quorate confirm-stopped n202 --boot-id boot-1` or `kubectl taint node n202 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute`."
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "missing, IMPOSSIBLE NodeSilent — Node n202 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-a on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start: Stopped — spec.run is Stopped. There is no proof yet that db-a stopped."
  - "Start on n202: NodeSilent — Node n202 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
advice:
  - Only after you have verified that n202 is powered off — kubectl quorate confirm-stopped n202 --boot-id boot-1
  - Let the group run and fail over again — kubectl quorate resume orders-db -n shop
  - Repair n202 — kubectl describe node n202
look again: on the next event
