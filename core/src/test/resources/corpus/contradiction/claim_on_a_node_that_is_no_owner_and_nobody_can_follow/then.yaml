steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n299, epoch 3"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: TRUE Active — The group is active on n299 under epoch 3.
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: "TRUE InstancesReady — db-0 is ready on n299. Failover from n299 is on hold. Node n299 is no longer in spec.nodes, but the group stays there until it can start elsewhere. Make an owner available, or add the node to spec.nodes again. No owner can take over. Node n202 is cordoned: it counts toward quorum, but the group does not start there. Node n208 is cordoned: it counts toward quorum, but the group does not start there. Node n214 is cordoned: it counts toward quorum, but the group does not start there."
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NoSuccessor — If n299 failed, no other owner could take over. Node n202 is cordoned: it counts toward quorum, but the group does not start there. Node n208 is cordoned: it counts toward quorum, but the group does not start there. Node n214 is cordoned: it counts toward quorum, but the group does not start there."
votes:
  n202: "counted, IMPOSSIBLE Cordoned — Node n202 is cordoned: it counts toward quorum, but the group does not start there."
  n208: "counted, IMPOSSIBLE Cordoned — Node n208 is cordoned: it counts toward quorum, but the group does not start there."
  n214: "counted, IMPOSSIBLE Cordoned — Node n214 is cordoned: it counts toward quorum, but the group does not start there."
not done:
  - "Start on n202: Cordoned — Node n202 is cordoned: it counts toward quorum, but the group does not start there."
  - "Start on n208: Cordoned — Node n208 is cordoned: it counts toward quorum, but the group does not start there."
  - "Start on n214: Cordoned — Node n214 is cordoned: it counts toward quorum, but the group does not start there."
  - "Failover from n299: NoEligibleOwner — Node n299 is no longer in spec.nodes, but the group stays there until it can start elsewhere. Make an owner available, or add the node to spec.nodes again. No owner can take over. Node n202 is cordoned: it counts toward quorum, but the group does not start there. Node n208 is cordoned: it counts toward quorum, but the group does not start there. Node n214 is cordoned: it counts toward quorum, but the group does not start there."
advice:
  - Let n202 take pods again — kubectl uncordon n202
  - Let n208 take pods again — kubectl uncordon n208
  - Let n214 take pods again — kubectl uncordon n214
look again: on the next event
