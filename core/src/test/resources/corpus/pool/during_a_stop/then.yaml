steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "nowhere, epoch 3"
resources:
  - "main: db-0 Stopping"
conditions:
  Ready: FALSE Stopping — db-0 on n1 is being stopped.
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: FALSE Stopping — db-0 on n1 is being stopped.
  Exclusive: FALSE EvidenceMissing — db-0 may still be running on n1 (online).
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive — The group starts next on n1.
  OwnersSelected: FALSE ReplacementPending — Owner n2 is cordoned. The owners change once the previous instance is proven stopped.
votes:
  n1: "counted, READY Eligible"
  n2: "counted, IMPOSSIBLE Cordoned — Node n2 is cordoned: it counts toward quorum, but the group does not start there."
  n3: "counted, READY Eligible"
in doubt:
  - "db-0 on n1, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start: EvidenceMissing — There is no proof yet that db-0 on n1 stopped."
advice:
  - Let n2 take pods again — kubectl uncordon n2
look again: 15s
