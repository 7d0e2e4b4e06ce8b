steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n1, epoch 3"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: TRUE Active — The group is active on n1 under epoch 3.
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: TRUE InstancesReady — db-0 is ready on n1.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NoFencing — If n1 failed, an administrator would have to confirm that it is powered off. Create a FencingMethod that selects the node. Or wait for the other voters: too few of them are online to seal the epoch."
  OwnersSelected: FALSE ReplacementPending — Owner n3 is cordoned. The owners change once the agents have applied the previous change.
votes:
  n1: "counted, ACTIVE Claimed"
  n3: "counted, IMPOSSIBLE Cordoned — Node n3 is cordoned: it counts toward quorum, but the group does not start there."
  n4: "counted, READY Eligible"
advice:
  - Let n3 take pods again — kubectl uncordon n3
  - Check which nodes can be fenced — kubectl get fencingmethods -o wide
look again: on the next event
