steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n1, epoch 3"
resources: []
conditions:
  Ready: "FALSE NoNextPod — Rollout.argoproj.io db has not created a pod with the group's label since 2026-11-23T11:57:00Z. Check it with `kubectl -n shop describe Rollout.argoproj.io db`. If it is stopped on purpose, set spec.run to Stopped."
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: FALSE Waiting — The group is waiting for Rollout.argoproj.io db to create its next pod.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: "TRUE NoNextPod — Rollout.argoproj.io db has not created a pod with the group's label since 2026-11-23T11:57:00Z. Check it with `kubectl -n shop describe Rollout.argoproj.io db`. If it is stopped on purpose, set spec.run to Stopped."
  ReadyToFailOver: "FALSE NoFencing — If n1 failed, an administrator would have to confirm that it is powered off. Create a FencingMethod that selects the node."
votes:
  n1: "counted, ACTIVE Claimed"
  n2: "counted, READY Eligible"
  n3: "counted, READY Eligible"
not done:
  - "Start of main: Waiting — The group is waiting for Rollout.argoproj.io db to create its next pod."
advice:
  - Make Rollout.argoproj.io db create its pod — kubectl -n shop describe Rollout.argoproj.io db
  - Check which nodes can be fenced — kubectl get fencingmethods -o wide
look again: 15s
