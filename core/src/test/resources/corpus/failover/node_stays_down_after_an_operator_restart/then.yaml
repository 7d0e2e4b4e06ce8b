steps: []
verdict: "YES — The group has 2 of 3 owners online and needs 2. Missing: n202 (no heartbeat seen yet)."
active: "n202, epoch 1"
resources:
  - "main: db-0 InDoubt"
conditions:
  Ready: "FALSE FenceNeeded — db-0 may still be running on n202 (no heartbeat seen yet). Node n202 was declared down at 2026-11-23T11:59:00Z. The operator has reconnected since then, and does not act before it has waited 20 seconds plus operator.massSilenceDelay (60s by default) for a heartbeat. A confirmation takes effect after that. Power off n202. Make sure that the machine is off, then run `kubectl quorate confirm-stopped n202 --boot-id boot-1` or `kubectl taint node n202 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute`. Once the stop is proven, the group starts on n208."
  Quorate: "TRUE Majority — The group has 2 of 3 owners online and needs 2. Missing: n202 (no heartbeat seen yet)."
  Active: "UNKNOWN NodeSilent — Node n202 has not sent a heartbeat (Lease renewal) since the operator began watching. Node n202 was declared down at 2026-11-23T11:59:00Z. The operator has reconnected since then, and does not act before it has waited 20 seconds plus operator.massSilenceDelay (60s by default) for a heartbeat. A confirmation takes effect after that."
  Exclusive: FALSE EvidenceMissing — db-0 may still be running on n202 (no heartbeat seen yet).
  Suspended: FALSE Quorate
  Stalled: "TRUE FenceNeeded — db-0 may still be running on n202 (no heartbeat seen yet). Node n202 was declared down at 2026-11-23T11:59:00Z. The operator has reconnected since then, and does not act before it has waited 20 seconds plus operator.massSilenceDelay (60s by default) for a heartbeat. A confirmation takes effect after that. Power off n202. Make sure that the machine is off, then run `kubectl quorate confirm-stopped n202 --boot-id boot-1` or `kubectl taint node n202 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute`. Once the stop is proven, the group starts on n208."
  ReadyToFailOver: FALSE NoMargin — The group would lose quorum if n208 or n214 failed.
votes:
  n202: "missing, IMPOSSIBLE Unproven — Node n202 has not sent a heartbeat (Lease renewal) since the operator began watching. Its boot ID is boot-1."
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-0 on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
advice:
  - Only after you have verified that n202 is powered off — kubectl quorate confirm-stopped n202 --boot-id boot-1
look again: 1s
