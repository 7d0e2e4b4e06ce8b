steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n204, epoch 1"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: TRUE Active — The group is active on n204 under epoch 1.
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: TRUE InstancesReady — db-0 is ready on n204.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NoFencing — If n204 failed, an administrator would have to confirm that it is powered off. Create a FencingMethod that selects the node."
votes:
  n204: "counted, ACTIVE Claimed"
  n210: "counted, READY Eligible"
  n216: "counted, READY Eligible"
advice:
  - Check which nodes can be fenced — kubectl get fencingmethods -o wide
look again: on the next event
