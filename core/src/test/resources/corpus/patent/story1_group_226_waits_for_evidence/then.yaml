steps: []
verdict: "YES — The group has 2 of 3 owners online and needs 2. Missing: n208 (no heartbeats)."
active: "n208, epoch 1"
resources:
  - "main: db-0 InDoubt"
conditions:
  Ready: "FALSE FenceNeeded — db-0 may still be running on n208 (no heartbeats). Node n208 was declared down at 2026-11-23T11:59:00Z. Power off n208. Make sure that the machine is off, then run `kubectl quorate confirm-stopped n208 --boot-id boot-1` or `kubectl taint node n208 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute`. Once the stop is proven, the group starts on n210."
  Quorate: "TRUE Majority — The group has 2 of 3 owners online and needs 2. Missing: n208 (no heartbeats)."
  Active: UNKNOWN NodeSilent — Node n208 sends no heartbeats (Lease renewals). Node n208 was declared down at 2026-11-23T11:59:00Z.
  Exclusive: FALSE EvidenceMissing — db-0 may still be running on n208 (no heartbeats).
  Suspended: FALSE Quorate
  Stalled: "TRUE FenceNeeded — db-0 may still be running on n208 (no heartbeats). Node n208 was declared down at 2026-11-23T11:59:00Z. Power off n208. Make sure that the machine is off, then run `kubectl quorate confirm-stopped n208 --boot-id boot-1` or `kubectl taint node n208 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute`. Once the stop is proven, the group starts on n210."
  ReadyToFailOver: FALSE NoMargin — The group would lose quorum if n210 or n212 failed.
votes:
  n208: "missing, IMPOSSIBLE NodeSilent — Node n208 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
  n210: "counted, READY Eligible"
  n212: "counted, READY Eligible"
in doubt:
  - "db-0 on n208, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Failover from n208: EvidenceMissing — Power off n208. Make sure that the machine is off, then run `kubectl quorate confirm-stopped n208 --boot-id boot-1` or `kubectl taint node n208 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute`."
advice:
  - Only after you have verified that n208 is powered off — kubectl quorate confirm-stopped n208 --boot-id boot-1
  - Repair n208 — kubectl describe node n208
look again: 15s
