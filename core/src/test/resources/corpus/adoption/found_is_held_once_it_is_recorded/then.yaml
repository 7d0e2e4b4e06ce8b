steps:
  - hold db-0: found running without having passed the gate
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "nowhere, epoch 0"
resources:
  - "main: db-0 InDoubt"
conditions:
  Ready: FALSE Starting — a pod is being let through
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: FALSE Starting — a pod is being let through
  Exclusive: "FALSE NotGated — db-0 on n208 never passed the gate and may run; it is adopted where it runs once it is alone on an online owner, else delete it"
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-0 on n208, settled by StopProof, NodeFenced, OutOfService, Attested"
look again: 15s
