steps:
  - delete db-b: "NotClaimed: the pod is not part of the current claim on n202 under epoch 3"
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n202, epoch 3"
resources:
  - "db: db-a Ready"
  - "exporter: exporter-0 Ready"
conditions:
  Ready: FALSE EvidenceMissing — db-b may still be running on n208 (online).
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: "TRUE InstancesReady — db-a, exporter-0 are ready on n202."
  Exclusive: FALSE EvidenceMissing — db-b may still be running on n208 (online).
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE EvidenceMissing — If n202 failed, the group could not start elsewhere. There is no proof yet that db-b on n208 stopped."
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-b on n208, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start: EvidenceMissing — There is no proof yet that db-b on n208 stopped."
look again: 15s
