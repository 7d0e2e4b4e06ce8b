steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n202, epoch 1"
resources: []
conditions:
  Ready: "FALSE PodKept — The group is waiting for StatefulSet db to create its next pod. db-0 has stopped, but its Pod object is kept by the finalizer example.com/backup. Make sure that the finalizer is removed."
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: "FALSE Waiting — The group is waiting for StatefulSet db to create its next pod. db-0 has stopped, but its Pod object is kept by the finalizer example.com/backup. Make sure that the finalizer is removed."
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: "TRUE PodKept — The group is waiting for StatefulSet db to create its next pod. db-0 has stopped, but its Pod object is kept by the finalizer example.com/backup. Make sure that the finalizer is removed."
  ReadyToFailOver: "FALSE NoFencing — If n202 failed, an administrator would have to confirm that it is powered off. Create a FencingMethod that selects the node."
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start of main: Waiting — The group is waiting for StatefulSet db to create its next pod. db-0 has stopped, but its Pod object is kept by the finalizer example.com/backup. Make sure that the finalizer is removed."
advice:
  - "Repair the controller of the finalizer example.com/backup, or remove the finalizer — kubectl -n shop edit pod db-0"
  - Check which nodes can be fenced — kubectl get fencingmethods -o wide
look again: 15s
