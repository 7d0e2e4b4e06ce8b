steps:
  - hold web: the pod needs the finalizer before it is admitted
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n202, epoch 1"
resources:
  - "main: web Waiting"
conditions:
  Ready: FALSE Starting — web is being released from the scheduling gate. Pod hook is held at the scheduling gate (Job hook is another workload).
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: FALSE Starting — web is being released from the scheduling gate. Pod hook is held at the scheduling gate (Job hook is another workload).
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NoFencing — If n202 failed, an administrator would have to confirm that it is powered off. Create a FencingMethod that selects the node."
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
advice:
  - Check which nodes can be fenced — kubectl get fencingmethods -o wide
look again: 15s
