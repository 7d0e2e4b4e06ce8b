steps: []
verdict: "YES — The group has 2 of 3 owners online and needs 2. Missing: n202 (unreachable from the group's other nodes)."
active: "nowhere, epoch 1"
resources:
  - "main: db-0 InDoubt"
conditions:
  Ready: "FALSE EvidenceMissing — db-0 may still be running on n202 (unreachable from the group's other nodes). Once the stop is proven, the group starts on n208. No action is needed."
  Quorate: "TRUE Majority — The group has 2 of 3 owners online and needs 2. Missing: n202 (unreachable from the group's other nodes)."
  Active: "FALSE EvidenceMissing — db-0 may still be running on n202 (unreachable from the group's other nodes). Once the stop is proven, the group starts on n208. No action is needed."
  Exclusive: FALSE EvidenceMissing — db-0 may still be running on n202 (unreachable from the group's other nodes).
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive — The group starts next on n208.
votes:
  n202: "missing, IMPOSSIBLE NodeSilent — Node n202 is unreachable from the group's other nodes. Its boot ID is boot-1."
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-0 on n202, settled by StopProof, NodeFenced, OutOfService, Attested, SelfFenced"
not done:
  - "Start: EvidenceMissing — There is no proof yet that db-0 on n202 stopped."
  - "Start on n202: NodeSilent — Node n202 is unreachable from the group's other nodes. Its boot ID is boot-1."
advice:
  - Repair n202 — kubectl describe node n202
look again: 15s
