steps:
  - delete exporter-0: "Stopped: the group has released its claim on n202"
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "nowhere, epoch 1"
resources:
  - "db: db-0 Stopping"
  - "exporter: exporter-0 Stopping"
conditions:
  Ready: "FALSE Stopping — db-0 on n202, exporter-0 on n202 are being stopped."
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: "FALSE Stopping — db-0 on n202, exporter-0 on n202 are being stopped."
  Exclusive: FALSE EvidenceMissing — db-0 may still be running on n202 (online). exporter-0 may still be running on n202 (online).
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-0 on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
  - "exporter-0 on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start: Stopped — spec.run is Stopped. There is no proof yet that db-0, exporter-0 stopped."
  - "Stop of db: Waiting — db-0 keeps running until the resources that depend on it have stopped."
advice:
  - Let the group run and fail over again — kubectl quorate resume orders-db -n shop
look again: on the next event
