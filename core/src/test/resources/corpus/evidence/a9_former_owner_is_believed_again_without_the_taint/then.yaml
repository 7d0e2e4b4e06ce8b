steps:
  - write node record n202: n202 is down
    is: down in boot-1
    groups:
      - shop/orders-db
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "nowhere, epoch 1"
resources:
  - "main: db-0 InDoubt"
conditions:
  Ready: "FALSE FenceNeeded — db-0 may still be running on n202 (no heartbeats). Node n202 was declared down at 2026-11-23T11:59:00Z. Power off n202. Make sure that the machine is off, then run `kubectl quorate confirm-stopped n202 --boot-id boot-1` or `kubectl taint node n202 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute`. Once the stop is proven, the group starts on n208."
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: "FALSE EvidenceMissing — db-0 may still be running on n202 (no heartbeats). Node n202 was declared down at 2026-11-23T11:59:00Z. Once the stop is proven, the group starts on n208."
  Exclusive: FALSE EvidenceMissing — db-0 may still be running on n202 (no heartbeats).
  Suspended: FALSE Quorate
  Stalled: "TRUE FenceNeeded — db-0 may still be running on n202 (no heartbeats). Node n202 was declared down at 2026-11-23T11:59:00Z. Power off n202. Make sure that the machine is off, then run `kubectl quorate confirm-stopped n202 --boot-id boot-1` or `kubectl taint node n202 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute`. Once the stop is proven, the group starts on n208."
  ReadyToFailOver: FALSE NotActive — The group starts next on n208.
votes:
  n208: "counted, READY Eligible"
  n210: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-0 on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start: EvidenceMissing — There is no proof yet that db-0 on n202 stopped."
advice:
  - Only after you have verified that n202 is powered off — kubectl quorate confirm-stopped n202 --boot-id boot-1
look again: 15s
