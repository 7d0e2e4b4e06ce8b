steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n202, epoch 1"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: "FALSE StartLoop — Several pods in a row have stopped on n202 before they became ready. To see why, run `kubectl -n shop events --for pod/db-0`. The next pod starts at 2026-11-23T12:00:04Z."
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: "FALSE StartLoop — Several pods in a row have stopped on n202 before they became ready. To see why, run `kubectl -n shop events --for pod/db-0`. The next pod starts at 2026-11-23T12:00:04Z."
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NoFencing — If n202 failed, an administrator would have to confirm that it is powered off. Create a FencingMethod that selects the node."
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start of main: StartLoop — Several pods in a row have stopped on n202 before they became ready. To see why, run `kubectl -n shop events --for pod/db-0`. The next pod starts at 2026-11-23T12:00:04Z."
advice:
  - Check which nodes can be fenced — kubectl get fencingmethods -o wide
look again: 4s
