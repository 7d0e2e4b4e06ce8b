steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n202, epoch 1"
resources: []
conditions:
  Ready: FALSE Waiting — The group is waiting for Deployment web to create its next pod. Pod cron is held at the scheduling gate (Job cron-1 is another workload).
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: FALSE Waiting — The group is waiting for Deployment web to create its next pod. Pod cron is held at the scheduling gate (Job cron-1 is another workload).
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NoFencing — If n202 failed, an administrator would have to confirm that it is powered off. Create a FencingMethod that selects the node."
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start of main: Waiting — The group is waiting for Deployment web to create its next pod."
advice:
  - Check which nodes can be fenced — kubectl get fencingmethods -o wide
look again: 15s
