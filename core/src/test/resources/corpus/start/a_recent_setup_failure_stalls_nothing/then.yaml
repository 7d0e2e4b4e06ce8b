steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n1, epoch 3"
resources:
  - "main: db-0 Starting"
conditions:
  Ready: FALSE Starting — db-0 is starting on n1.
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: FALSE Starting — db-0 is starting on n1.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NoFencing — If n1 failed, an administrator would have to confirm that it is powered off. Create a FencingMethod that selects the node."
votes:
  n1: "counted, ACTIVE Claimed"
  n2: "counted, READY Eligible"
  n3: "counted, READY Eligible"
advice:
  - "Find out why db-0 is not ready, and fix the cause — kubectl describe pod db-0 -n shop"
  - Check which nodes can be fenced — kubectl get fencingmethods -o wide
look again: 10s
