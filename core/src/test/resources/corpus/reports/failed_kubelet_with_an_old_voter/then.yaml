steps: []
verdict: "YES — The group has 2 of 3 owners online and needs 2. Missing: n1 (no heartbeats)."
active: "n1, epoch 2"
resources:
  - "main: db-0 InDoubt"
conditions:
  Ready: "FALSE FenceNeeded — db-0 may still be running on n1 (no heartbeats). Node n1 was declared down at 2026-11-23T11:59:00Z. The other nodes may still be voting for n1. Restore its connection to the API server, or power it off: once it has lost their votes, the group fails over automatically. If it does not, make sure that the machine is off, then run `kubectl quorate confirm-stopped n1 --boot-id boot-1` or `kubectl taint node n1 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute`. Once the stop is proven, the group starts on n2."
  Quorate: "TRUE Majority — The group has 2 of 3 owners online and needs 2. Missing: n1 (no heartbeats)."
  Active: UNKNOWN NodeSilent — Node n1 sends no heartbeats (Lease renewals). Node n1 was declared down at 2026-11-23T11:59:00Z.
  Exclusive: FALSE EvidenceMissing — db-0 may still be running on n1 (no heartbeats).
  Suspended: FALSE Quorate
  Stalled: "TRUE FenceNeeded — db-0 may still be running on n1 (no heartbeats). Node n1 was declared down at 2026-11-23T11:59:00Z. The other nodes may still be voting for n1. Restore its connection to the API server, or power it off: once it has lost their votes, the group fails over automatically. If it does not, make sure that the machine is off, then run `kubectl quorate confirm-stopped n1 --boot-id boot-1` or `kubectl taint node n1 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute`. Once the stop is proven, the group starts on n2."
  ReadyToFailOver: FALSE NoMargin — The group would lose quorum if n2 or n3 failed.
votes:
  n1: "missing, IMPOSSIBLE NodeSilent — Node n1 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
  n2: "counted, READY Eligible"
  n3: "counted, READY Eligible"
in doubt:
  - "db-0 on n1, settled by StopProof, NodeFenced, OutOfService, Attested, SelfFenced"
not done:
  - "Failover from n1: EvidenceMissing — The other nodes may still be voting for n1. Restore its connection to the API server, or power it off: once it has lost their votes, the group fails over automatically. If it does not, make sure that the machine is off, then run `kubectl quorate confirm-stopped n1 --boot-id boot-1` or `kubectl taint node n1 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute`."
advice:
  - Only after you have verified that n1 is powered off — kubectl quorate confirm-stopped n1 --boot-id boot-1
  - Repair n1 — kubectl describe node n1
look again: 15s
