steps:
  - write group record: "Rebuilt: The group's record was rebuilt because all pods that may be running now belong to one claim."
    epoch: 4
    owners: "n202, n208, n214"
    claim: held n208 in boot-1 because Rebuilt
    instances:
      - "db-a on n202, epoch 3, stopped by StopProof"
      - "db-b on n208, epoch 4, admitted"
    history:
      - 4 Rebuild to n208 because Rebuilt
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "nowhere, epoch 4"
resources:
  - "main: db-b Stopping"
conditions:
  Ready: FALSE Stopping — db-b on n208 is being stopped.
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: FALSE Stopping — db-b on n208 is being stopped.
  Exclusive: FALSE EvidenceMissing — db-b may still be running on n208 (online).
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive — The group starts next on n202.
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-b on n208, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start: EvidenceMissing — There is no proof yet that db-b on n208 stopped."
look again: 15s
