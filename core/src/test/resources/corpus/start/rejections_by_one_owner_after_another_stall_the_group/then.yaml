steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n1, epoch 3"
resources:
  - "main: db-0 Starting"
conditions:
  Ready: "FALSE StartFailed — The pod has been rejected for one owner after another, most recently for n2 (Unschedulable: Too many pods). Quorate keeps trying."
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: "FALSE Starting — Failing over from n2 to n1 under epoch 3 because a pod could not be scheduled on n2 (Unschedulable). db-0 is waiting for the scheduler to bind it to n1. If this lasts, check that its scheduler is running and has a leader."
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: "TRUE StartFailed — The pod has been rejected for one owner after another, most recently for n2 (Unschedulable: Too many pods). Quorate keeps trying."
  ReadyToFailOver: "FALSE NoFencing — If n1 failed, an administrator would have to confirm that it is powered off. Create a FencingMethod that selects the node."
votes:
  n1: "counted, ACTIVE Claimed"
  n2: "counted, DELAYED Avoided — Node n2 is avoided until 2026-11-23T12:04:00Z (Unschedulable: Too many pods)."
  n3: "counted, READY Eligible"
advice:
  - Fix the cause of the rejections — kubectl -n shop events --types=Warning
  - "Once the cause of the failures is fixed, try n2 again — kubectl quorate move orders-db -n shop --to n2"
  - Check which nodes can be fenced — kubectl get fencingmethods -o wide
look again: 15s
