steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n1, epoch 3"
resources:
  - "main: db-0 Starting"
conditions:
  Ready: "FALSE StartFailed — db-0 cannot be set up on n1 (FailedMount: the storage does not answer)."
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: FALSE Starting — db-0 is starting on n1.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: "TRUE StartFailed — db-0 cannot be set up on n1 (FailedMount: the storage does not answer)."
  ReadyToFailOver: "FALSE NoFencing — If n1 failed, an administrator would have to confirm that it is powered off. Create a FencingMethod that selects the node."
votes:
  n1: "counted, ACTIVE Claimed"
  n2: "counted, READY Eligible"
  n3: "counted, READY Eligible"
advice:
  - Fix the cause that the events of db-0 name; Kubernetes keeps trying — kubectl describe pod db-0 -n shop
  - "If the node is at fault, try another — kubectl quorate move orders-db -n shop --away"
  - Check which nodes can be fenced — kubectl get fencingmethods -o wide
look again: 15s
