steps:
  - write group record: "Rebuilt: all that may run is of one claim"
    epoch: 5
    owners: "n202, n208, n214"
    claim: held n202 in boot-1 because Rebuilt
    instances:
      - "db-a on n202, epoch 5, admitted"
      - "db-b on n208, epoch 4, stopped by StopProof"
    history:
      - 5 Rebuild to n202 because Rebuilt
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "nowhere, epoch 4"
resources:
  - "main: db-a Stopping"
conditions:
  Ready: FALSE Stopping — db-a on n202 is being stopped
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: FALSE Stopping — db-a on n202 is being stopped
  Exclusive: FALSE EvidenceMissing — db-a may still run on n202 (online).
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-a on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start: EvidenceMissing — db-a on n202 is not proven stopped"
look again: 15s
