steps: []
verdict: "YES — The group has 2 of 3 owners online and needs 2. Missing: n202 (unreachable from the group's other nodes)."
active: "n202, epoch 1"
resources:
  - "main: db-0 InDoubt"
conditions:
  Ready: "FALSE FenceNeeded — db-0 may still be running on n202 (unreachable from the group's other nodes). Power off n202. Make sure that the machine is off, then run `kubectl quorate confirm-stopped n202 --boot-id boot-1`. Once the stop is proven, the group starts on n208."
  Quorate: "TRUE Majority — The group has 2 of 3 owners online and needs 2. Missing: n202 (unreachable from the group's other nodes)."
  Active: UNKNOWN NodeSilent — Node n202 is unreachable from the group's other nodes.
  Exclusive: FALSE EvidenceMissing — db-0 may still be running on n202 (unreachable from the group's other nodes).
  Suspended: FALSE Quorate
  Stalled: "TRUE FenceNeeded — db-0 may still be running on n202 (unreachable from the group's other nodes). Power off n202. Make sure that the machine is off, then run `kubectl quorate confirm-stopped n202 --boot-id boot-1`. Once the stop is proven, the group starts on n208."
  ReadyToFailOver: FALSE NoMargin — The group would lose quorum if n208 or n214 failed.
votes:
  n202: "missing, IMPOSSIBLE NodeSilent — Node n202 is unreachable from the group's other nodes. Its boot ID is boot-1."
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-0 on n202, settled by StopProof, NodeFenced, Attested"
not done:
  - "Failover from n202: EvidenceMissing — Power off n202. Make sure that the machine is off, then run `kubectl quorate confirm-stopped n202 --boot-id boot-1`."
advice:
  - Only after you have verified that n202 is powered off — kubectl quorate confirm-stopped n202 --boot-id boot-1
  - Repair n202 — kubectl describe node n202
look again: 15s
