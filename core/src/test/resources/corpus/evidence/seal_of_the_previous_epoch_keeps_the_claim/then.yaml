steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n2, epoch 2"
resources: []
conditions:
  Ready: FALSE Waiting — The group is waiting for StatefulSet db to create its next pod.
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: FALSE Waiting — The group is waiting for StatefulSet db to create its next pod.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NoFencing — If n2 failed, an administrator would have to confirm that it is powered off. Create a FencingMethod that selects the node."
votes:
  n1: "counted, READY Eligible"
  n2: "counted, ACTIVE Claimed"
  n3: "counted, READY Eligible"
not done:
  - "Start of main: Waiting — The group is waiting for StatefulSet db to create its next pod."
  - "Failback to n1: FailbackNever — spec.failback.policy is Never."
advice:
  - Check which nodes can be fenced — kubectl get fencingmethods -o wide
look again: 15s
