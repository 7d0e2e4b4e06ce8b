steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "nowhere, epoch 3"
resources:
  - "main: db-0 InDoubt"
conditions:
  Ready: "FALSE FenceNeeded — db-0 may still be started. The Pod object was removed without proof that the pod stopped; its finalizer may have been removed by hand. It is unknown which node the pod was bound to, if any. Make sure that it runs on no node, then remove the entry of db-0 from the group's record. Once the stop is proven, the group starts on n202."
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: "FALSE EvidenceMissing — db-0 may still be started. Once the stop is proven, the group starts on n202."
  Exclusive: FALSE EvidenceMissing — db-0 may still be started.
  Suspended: FALSE Quorate
  Stalled: "TRUE FenceNeeded — db-0 may still be started. The Pod object was removed without proof that the pod stopped; its finalizer may have been removed by hand. It is unknown which node the pod was bound to, if any. Make sure that it runs on no node, then remove the entry of db-0 from the group's record. Once the stop is proven, the group starts on n202."
  ReadyToFailOver: FALSE NotActive — The group starts next on n202.
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-0, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start: EvidenceMissing — There is no proof yet that db-0 stopped."
  - "Start of main: Waiting — The next pod waits for proof that db-0 stopped."
advice:
  - "Only after you have verified that db-0 runs on no machine, remove its entry from the group's record, as a user in the chart value admission.exemptUsers — kubectl -n shop edit configmap quorate-group-orders-db"
look again: 15s
