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
  n202: "counted, IMPOSSIBLE Remediation — Node n202 is about to be rebooted or powered off by SelfNodeRemediation medik8s/n202-x7k2p. It becomes eligible again once that object is deleted."
  n208: "counted, ACTIVE Claimed"
  n214: "counted, READY Eligible"
not done:
  - "Start on n202: Remediation — Node n202 is about to be rebooted or powered off by SelfNodeRemediation medik8s/n202-x7k2p. It becomes eligible again once that object is deleted."
advice:
  - Check which nodes can be fenced — kubectl get fencingmethods -o wide
look again: on the next event
