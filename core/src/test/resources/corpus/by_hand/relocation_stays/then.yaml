steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n208, epoch 2"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: TRUE Active — The group is active on n208 under epoch 2.
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: TRUE InstancesReady — db-0 is ready on n208.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NoFencing — If n208 failed, an administrator would have to confirm that it is powered off. Create a FencingMethod that selects the node."
votes:
  n202: "counted, READY Eligible"
  n208: "counted, ACTIVE Claimed"
  n214: "counted, READY Eligible"
not done:
  - "Failback to n202: Relocation — A Relocation currently determines where the group runs."
advice:
  - Check which nodes can be fenced — kubectl get fencingmethods -o wide
relocations:
  - maintenance STAYING — The group has moved. The Relocation stays in effect until 2026-11-23T12:30:00Z.
look again: 1800s
