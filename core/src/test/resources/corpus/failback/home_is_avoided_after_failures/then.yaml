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
  n202: "counted, IMPOSSIBLE Avoided — Node n202 is avoided until 2026-11-23T12:20:00Z (3 failures of main)."
  n208: "counted, ACTIVE Claimed"
  n214: "counted, READY Eligible"
not done:
  - "Start on n202: Avoided — Node n202 is avoided until 2026-11-23T12:20:00Z (3 failures of main)."
advice:
  - "Once the cause of the failures is fixed, try n202 again — kubectl quorate move orders-db -n shop --to n202"
  - Check which nodes can be fenced — kubectl get fencingmethods -o wide
look again: 1200s
