steps:
  - write group record: "Deletion: db-a on n202 is being deleted but is not proven stopped yet."
    epoch: 4
    owners: "n202, n208, n214"
    claim: none
    instances:
      - "db-a on n202, epoch 3, stopping in boot-1"
      - "db-b on n208, epoch 4, admitted"
verdict: "YES — The group has 2 of 3 owners online and needs 2. Missing: n202 (no heartbeats)."
active: "nowhere, epoch 4"
resources:
  - "main: db-a InDoubt"
conditions:
  Ready: "FALSE FenceNeeded — db-a may still be running on n202 (no heartbeats). db-b may still be running on n208 (online). Node n202 was declared down at 2026-11-23T11:59:00Z. Power off n202. Make sure that the machine is off, then run `kubectl quorate confirm-stopped n202 --boot-id boot-1` or `kubectl taint node n202 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute`. Once the stop is proven, the group starts on n208."
  Quorate: "TRUE Majority — The group has 2 of 3 owners online and needs 2. Missing: n202 (no heartbeats). The change to spec.nodes is not applied yet because the group would lose quorum. The new list has 0 of 3 owners online and needs 2. Missing: n302 (no Node object), n308 (no Node object), n314 (no Node object). Bring these nodes online, or correct spec.nodes."
  Active: "FALSE EvidenceMissing — db-a may still be running on n202 (no heartbeats). db-b may still be running on n208 (online). Node n202 was declared down at 2026-11-23T11:59:00Z. Once the stop is proven, the group starts on n208."
  Exclusive: FALSE EvidenceMissing — db-a may still be running on n202 (no heartbeats). db-b may still be running on n208 (online).
  Suspended: FALSE Quorate
  Stalled: "TRUE FenceNeeded — db-a may still be running on n202 (no heartbeats). db-b may still be running on n208 (online). Node n202 was declared down at 2026-11-23T11:59:00Z. Power off n202. Make sure that the machine is off, then run `kubectl quorate confirm-stopped n202 --boot-id boot-1` or `kubectl taint node n202 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute`. Once the stop is proven, the group starts on n208."
  ReadyToFailOver: FALSE NotActive — The group starts next on n208.
votes:
  n202: "missing, IMPOSSIBLE NodeSilent — Node n202 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-a on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
  - "db-b on n208, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Change of owners: OwnersPending — The change to spec.nodes is not applied yet because the group would lose quorum. The new list has 0 of 3 owners online and needs 2. Missing: n302 (no Node object), n308 (no Node object), n314 (no Node object). Bring these nodes online, or correct spec.nodes."
  - "Start on n202: NodeSilent — Node n202 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
advice:
  - Only after you have verified that n202 is powered off — kubectl quorate confirm-stopped n202 --boot-id boot-1
  - Repair n202 — kubectl describe node n202
look again: 15s
