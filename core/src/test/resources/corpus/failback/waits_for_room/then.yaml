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
  n202: "counted, DELAYED NoRoom — Node n202 has too little cpu: the group requests 3, and the node has 1 free."
  n208: "counted, ACTIVE Claimed"
  n214: "counted, READY Eligible"
not done:
  - "Start on n202: NoRoom — Node n202 has too little cpu: the group requests 3, and the node has 1 free."
advice:
  - Free capacity on n202 — kubectl describe node n202
  - Check which nodes can be fenced — kubectl get fencingmethods -o wide
look again: 60s
