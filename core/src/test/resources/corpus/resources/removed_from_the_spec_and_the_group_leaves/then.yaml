steps:
  - delete exporter-0: Relocation
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "nowhere, epoch 1"
resources:
  - "db: db-0 Waiting"
conditions:
  Ready: FALSE Stopping — exporter-0 on n202 is being stopped
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: FALSE Stopping — exporter-0 on n202 is being stopped
  Exclusive: FALSE EvidenceMissing — exporter-0 may still run on n202 (online).
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "exporter-0 on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start: EvidenceMissing — exporter-0 on n202 is not proven stopped"
look again: 15s
