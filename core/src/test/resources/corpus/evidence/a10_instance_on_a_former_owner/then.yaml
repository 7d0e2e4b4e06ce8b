steps:
  - write group record: "Evidence: db-0 on n202 has stopped (OutOfService)"
    epoch: 1
    owners: "n208, n210, n214"
    claim: released n202 in boot-1 because OwnerRemoved
    instances:
      - "db-0 on n202, epoch 1, stopped by OutOfService of n202/boot-1"
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "nowhere, epoch 1"
resources:
  - "main: db-0 InDoubt"
conditions:
  Ready: FALSE EvidenceMissing — db-0 may still run on n202 (Lease silent).
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: FALSE EvidenceMissing — db-0 may still run on n202 (Lease silent).
  Exclusive: FALSE EvidenceMissing — db-0 may still run on n202 (Lease silent).
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n208: "counted, READY Eligible"
  n210: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-0 on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start: EvidenceMissing — db-0 on n202 is not proven stopped"
look again: 15s
