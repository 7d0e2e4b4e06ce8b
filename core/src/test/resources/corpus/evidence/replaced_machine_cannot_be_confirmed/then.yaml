steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n202, epoch 1"
resources:
  - "main: db-0 InDoubt"
conditions:
  Ready: "FALSE FenceNeeded — db-0 may still be running on n202 (a different machine now has that name). A different machine now has the name n202 and cannot report on the old one. Make sure that the machine with system UUID system-n202 is powered off, then remove the entry of db-0 from the group's record."
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: FALSE EvidenceMissing — db-0 may still be running on n202 (a different machine now has that name).
  Exclusive: FALSE EvidenceMissing — db-0 may still be running on n202 (a different machine now has that name).
  Suspended: FALSE Quorate
  Stalled: "TRUE FenceNeeded — db-0 may still be running on n202 (a different machine now has that name). A different machine now has the name n202 and cannot report on the old one. Make sure that the machine with system UUID system-n202 is powered off, then remove the entry of db-0 from the group's record."
  ReadyToFailOver: "FALSE NoFencing — If n202 failed, an administrator would have to confirm that it is powered off. Create a FencingMethod that selects the node."
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-0 on n202, settled by StopProof, OutOfService"
advice:
  - "Only after you have verified that db-0 runs on no machine, remove its entry from the group's record, as a user in the chart value admission.exemptUsers — kubectl -n shop edit configmap quorate-group-orders-db"
  - Check which nodes can be fenced — kubectl get fencingmethods -o wide
look again: 15s
