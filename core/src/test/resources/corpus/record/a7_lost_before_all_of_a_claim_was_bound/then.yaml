steps:
  - write group record: "Rebuilt: all that may run is of one claim"
    epoch: 1
    owners: "n202, n208, n214"
    claim: held n208 in boot-1 because Rebuilt
    instances:
      - "db db-0 on n208, epoch 1, admitted"
      - "exporter exporter-0 on n208, epoch 1, admitted"
    history:
      - 1 Rebuild to n208 because Rebuilt
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "nowhere, epoch 1"
resources:
  - "db: db-0 InDoubt"
  - "exporter: exporter-0 InDoubt"
conditions:
  Ready: "FALSE Contradiction — several instances may be running and nothing says which is right: db-0 on n208, exporter-0 on n208; stop all but one: kubectl -n shop delete pod NAME"
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: "FALSE EvidenceMissing — db-0 may still run on n208 (online), exporter-0 may still run on n208 (online)."
  Exclusive: "FALSE EvidenceMissing — db-0 may still run on n208 (online), exporter-0 may still run on n208 (online)."
  Suspended: FALSE Quorate
  Stalled: "TRUE Contradiction — several instances may be running and nothing says which is right: db-0 on n208, exporter-0 on n208; stop all but one: kubectl -n shop delete pod NAME"
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-0 on n208, settled by StopProof, NodeFenced, OutOfService, Attested"
  - "exporter-0 on n208, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start: Contradiction — several instances may be running and nothing says which is right"
look again: 15s
