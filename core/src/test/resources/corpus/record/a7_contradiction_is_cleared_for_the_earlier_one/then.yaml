steps:
  - write group record: "Rebuilt: The group's record was rebuilt because all pods that may be running now belong to one claim."
    epoch: 5
    owners: "n202, n208, n214"
    claim: held n202 in boot-1 because Rebuilt
    instances:
      - "db-a on n202, epoch 5, admitted"
      - "db-b on n208, epoch 4, stopped by StopProof"
    history:
      - 5 Rebuild to n202 because Rebuilt
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "nowhere, epoch 4"
resources:
  - "main: db-a Stopping"
conditions:
  Ready: FALSE Stopping — db-a on n202 is being stopped.
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: FALSE Stopping — db-a on n202 is being stopped.
  Exclusive: FALSE EvidenceMissing — db-a may still be running on n202 (online).
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive — The group starts next on n202.
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-a on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start: EvidenceMissing — There is no proof yet that db-a on n202 stopped."
look again: 15s
