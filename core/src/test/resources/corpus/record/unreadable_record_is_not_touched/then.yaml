steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "nowhere, epoch 3"
resources: []
conditions:
  Ready: "FALSE RecordUnreadable — ConfigMap shop/quorate-group-orders-db: schema is 2, this version reads 1; upgrade the operator"
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: "UNKNOWN RecordUnreadable — ConfigMap shop/quorate-group-orders-db: schema is 2, this version reads 1; upgrade the operator"
  Exclusive: "UNKNOWN RecordUnreadable — ConfigMap shop/quorate-group-orders-db: schema is 2, this version reads 1; upgrade the operator"
  Suspended: "UNKNOWN RecordUnreadable — ConfigMap shop/quorate-group-orders-db: schema is 2, this version reads 1; upgrade the operator"
  Stalled: "TRUE RecordUnreadable — ConfigMap shop/quorate-group-orders-db: schema is 2, this version reads 1; upgrade the operator"
  ReadyToFailOver: FALSE NotActive — The group starts next on n202.
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start: RecordUnreadable — ConfigMap shop/quorate-group-orders-db: schema is 2, this version reads 1; upgrade the operator"
advice:
  - "Restore the record that the message names, as a user in the chart value admission.exemptUsers — kubectl get configmaps -A -l quorate.io/record"
look again: 15s
