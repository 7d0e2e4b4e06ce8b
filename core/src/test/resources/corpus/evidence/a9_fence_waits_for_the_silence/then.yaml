steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "nowhere, epoch 1"
resources:
  - "main: db-0 Stopping"
conditions:
  Ready: FALSE Stopping — db-0 on n202 is being stopped.
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: FALSE Stopping — db-0 on n202 is being stopped.
  Exclusive: FALSE EvidenceMissing — db-0 may still be running on n202 (online).
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive — The group starts next on n208.
votes:
  n202: "counted, IMPOSSIBLE OutOfService — Node n202 has the taint node.kubernetes.io/out-of-service. Remove the taint once the node is healthy again."
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-0 on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start: EvidenceMissing — There is no proof yet that db-0 on n202 stopped."
  - "Start on n202: OutOfService — Node n202 has the taint node.kubernetes.io/out-of-service. Remove the taint once the node is healthy again."
advice:
  - "Repair n202, then remove its out-of-service taint — kubectl describe node n202"
look again: 15s
