steps: []
verdict: "OPEN — The group has 1 of 3 owners online and needs 2. Missing: n1 (unreachable from the group's other nodes), n2 (no heartbeat seen yet)."
active: "n1, epoch 2"
resources:
  - "main: db-0 InDoubt"
conditions:
  Ready: FALSE NodeSilent — Node n1 is unreachable from the group's other nodes.
  Quorate: "UNKNOWN OperatorBlind — The group has 1 of 3 owners online and needs 2. Missing: n1 (unreachable from the group's other nodes), n2 (no heartbeat seen yet). Nothing is started or stopped until it is clear whether the group has quorum."
  Active: UNKNOWN NodeSilent — Node n1 is unreachable from the group's other nodes.
  Exclusive: FALSE EvidenceMissing — db-0 may still be running on n1 (unreachable from the group's other nodes).
  Suspended: FALSE OperatorBlind
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NotQuorate — The group has 1 of 3 owners online and needs 2. Missing: n1 (unreachable from the group's other nodes), n2 (no heartbeat seen yet)."
votes:
  n1: "missing, IMPOSSIBLE NodeSilent — Node n1 is unreachable from the group's other nodes. Its boot ID is boot-1."
  n2: "missing, IMPOSSIBLE Unproven — Node n2 has not sent a heartbeat (Lease renewal) since the operator began watching. Its boot ID is boot-1."
  n3: "counted, READY Eligible"
in doubt:
  - "db-0 on n1, settled by StopProof, NodeFenced, OutOfService, Attested, SelfFenced"
not done:
  - "Start: Waiting — Nothing starts without quorum. The group has 1 of 3 owners online and needs 2. Missing: n1 (unreachable from the group's other nodes), n2 (no heartbeat seen yet)."
advice:
  - Repair n1 — kubectl describe node n1
look again: 1s
