steps:
  - write group record: "Rebuilt: The group's record was rebuilt because all pods that may be running now belong to one claim."
    epoch: 1
    owners: "n202, n208, n214"
    claim: held n208 in boot-1 because Rebuilt
    instances:
      - "db db-0 on n208, epoch 1, admitted"
      - "exporter exporter-0 on n208, epoch 1, admitted"
    history:
      - 1 Rebuild to n208 because Rebuilt
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "nowhere, epoch 1"
resources:
  - "db: db-0 InDoubt"
  - "exporter: exporter-0 InDoubt"
conditions:
  Ready: "FALSE Contradiction — Several instances may be running, and Quorate cannot tell which one is right: db-0 on n208, exporter-0 on n208. Stop all but one with `kubectl -n shop delete pod NAME`."
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: "FALSE EvidenceMissing — db-0 may still be running on n208 (online). exporter-0 may still be running on n208 (online). Once the stop is proven, the group starts on n202."
  Exclusive: FALSE EvidenceMissing — db-0 may still be running on n208 (online). exporter-0 may still be running on n208 (online).
  Suspended: FALSE Quorate
  Stalled: "TRUE Contradiction — Several instances may be running, and Quorate cannot tell which one is right: db-0 on n208, exporter-0 on n208. Stop all but one with `kubectl -n shop delete pod NAME`."
  ReadyToFailOver: FALSE NotActive — The group starts next on n202.
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-0 on n208, settled by StopProof, NodeFenced, OutOfService, Attested"
  - "exporter-0 on n208, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start: Contradiction — Several instances may be running, and Quorate cannot tell which one is right."
advice:
  - "Stop each instance but the right one, with its name in place of NAME — kubectl -n shop delete pod NAME"
look again: 15s
