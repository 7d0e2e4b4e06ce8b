steps: []
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "nowhere, epoch 1"
resources:
  - "main: db-0 InDoubt"
conditions:
  Ready: FALSE Stopped — spec.run is Stopped; db-0 never passed the gate and runs on; delete it to stop it
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: FALSE Stopped — spec.run is Stopped; db-0 never passed the gate and runs on; delete it to stop it
  Exclusive: "FALSE NotGated — db-0 on n202 never passed the gate and may run; it is adopted where it runs once it is alone on an online owner and spec.run is Always, else delete it"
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
  - "Start: Stopped — spec.run is Stopped; db-0 never passed the gate and runs on; delete it to stop it"
look again: on the next event
