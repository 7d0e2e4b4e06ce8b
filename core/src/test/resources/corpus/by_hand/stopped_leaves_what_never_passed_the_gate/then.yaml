steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "nowhere, epoch 1"
resources:
  - "main: db-0 InDoubt"
conditions:
  Ready: "FALSE Stopped — spec.run is Stopped. db-0 never passed the scheduling gate, and Quorate does not stop such a pod. Delete it to stop it."
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: "FALSE Stopped — spec.run is Stopped. db-0 never passed the scheduling gate, and Quorate does not stop such a pod. Delete it to stop it."
  Exclusive: "FALSE NotGated — db-0 on n202 never passed the scheduling gate and may be running. The group adopts such a pod in place once it is the only instance and runs on an online owner, provided that spec.run is Always. Otherwise, delete the pod."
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
  - "Start: Stopped — spec.run is Stopped. db-0 never passed the scheduling gate, and Quorate does not stop such a pod. Delete it to stop it."
advice:
  - Let the group run and fail over again — kubectl quorate resume orders-db -n shop
look again: on the next event
