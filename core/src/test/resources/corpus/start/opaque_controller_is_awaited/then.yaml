steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n1, epoch 3"
resources: []
conditions:
  Ready: FALSE Waiting — The group is waiting for Rollout.argoproj.io db to create its next pod.
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: FALSE Waiting — The group is waiting for Rollout.argoproj.io db to create its next pod.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NoFencing — If n1 failed, an administrator would have to confirm that it is powered off. Create a FencingMethod that selects the node."
votes:
  n1: "counted, ACTIVE Claimed"
  n2: "counted, READY Eligible"
  n3: "counted, READY Eligible"
not done:
  - "Start of main: Waiting — The group is waiting for Rollout.argoproj.io db to create its next pod."
advice:
  - Check which nodes can be fenced — kubectl get fencingmethods -o wide
look again: 15s
