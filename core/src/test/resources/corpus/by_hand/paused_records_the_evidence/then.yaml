steps:
  - write group record: "Evidence: db-0 on n202 is proven stopped (evidence: StopProof)."
    epoch: 1
    owners: "n202, n208, n214"
    claim: released n202 in boot-1 because Relocation
    instances:
      - "db-0 on n202, epoch 1, stopped by StopProof"
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "nowhere, epoch 1"
resources:
  - "main: db-0 Stopping"
conditions:
  Ready: "FALSE EvidenceMissing — db-0 may still be running on n202 (online). spec.run is Paused, so nothing is started, stopped or moved."
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: "FALSE EvidenceMissing — db-0 may still be running on n202 (online). spec.run is Paused, so nothing is started, stopped or moved."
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
  - "Start: Paused — spec.run is Paused, so nothing is started, stopped or moved."
advice:
  - Let the group run and fail over again — kubectl quorate resume orders-db -n shop
look again: 20s
