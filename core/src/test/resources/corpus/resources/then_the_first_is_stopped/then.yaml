steps:
  - delete db-0: "Stopped: the group has released its claim on n202"
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "nowhere, epoch 1"
resources:
  - "db: db-0 Stopping"
  - "exporter: exporter-0 Waiting — Resource exporter waits for these resources to be ready: db."
conditions:
  Ready: FALSE Stopping — db-0 on n202 is being stopped.
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: FALSE Stopping — db-0 on n202 is being stopped.
  Exclusive: FALSE EvidenceMissing — db-0 may still be running on n202 (online).
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-0 on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start: Stopped — spec.run is Stopped. There is no proof yet that db-0 stopped."
advice:
  - Let the group run and fail over again — kubectl quorate resume orders-db -n shop
look again: on the next event
