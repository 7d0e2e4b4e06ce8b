steps:
  - ask for a fence of n202 in boot-1 for exporter-0: StopOverdue
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "nowhere, epoch 1"
resources:
  - "db: db-0 Stopping"
  - "exporter: exporter-0 Stopping"
conditions:
  Ready: FALSE EvidenceMissing — db-0 may still be running on n202 (online). exporter-0 may still be running on n202 (online).
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: FALSE EvidenceMissing — db-0 may still be running on n202 (online). exporter-0 may still be running on n202 (online).
  Exclusive: FALSE EvidenceMissing — db-0 may still be running on n202 (online). exporter-0 may still be running on n202 (online).
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, IMPOSSIBLE Fenced — Node n202 has a fence for its current boot (boot-1). It becomes eligible again after a reboot."
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-0 on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
  - "exporter-0 on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start: Stopped — spec.run is Stopped. There is no proof yet that db-0, exporter-0 stopped."
  - "Start on n202: Fenced — Node n202 has a fence for its current boot (boot-1). It becomes eligible again after a reboot."
advice:
  - Let the group run and fail over again — kubectl quorate resume orders-db -n shop
  - Repair n202 — kubectl describe node n202
look again: 20s
