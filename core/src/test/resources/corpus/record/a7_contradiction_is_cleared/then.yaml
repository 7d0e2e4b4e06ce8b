steps:
  - write group record: "Rebuilt: all that may run is of one claim"
    epoch: 4
    owners: "n202, n208, n214"
    claim: held n208 in boot-1 because Rebuilt
    instances:
      - "db-a on n202, epoch 3, stopped by StopProof"
      - "db-b on n208, epoch 4, admitted"
    history:
      - 4 Rebuild to n208 because Rebuilt
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "nowhere, epoch 4"
resources:
  - "main: db-b Stopping"
conditions:
  Ready: FALSE Stopping — db-b on n208 is being stopped
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: FALSE Stopping — db-b on n208 is being stopped
  Exclusive: FALSE EvidenceMissing — db-b may still run on n208 (online).
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-b on n208, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start: EvidenceMissing — db-b on n208 is not proven stopped"
look again: 15s
