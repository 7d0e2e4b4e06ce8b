steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n202, epoch 1"
resources:
  - "main: db-0 Starting — 0/9 nodes are available: Insufficient memory"
conditions:
  Ready: "FALSE Starting — db-0 is starting on n202 (0/9 nodes are available: Insufficient memory). The group is not moved. No owner can take over. Node n208 is cordoned: it counts toward quorum, but the group does not start there. Node n214 is cordoned: it counts toward quorum, but the group does not start there."
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: "FALSE Starting — db-0 is starting on n202 (0/9 nodes are available: Insufficient memory). The group is not moved. No owner can take over. Node n208 is cordoned: it counts toward quorum, but the group does not start there. Node n214 is cordoned: it counts toward quorum, but the group does not start there."
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NoSuccessor — If n202 failed, no other owner could take over. Node n208 is cordoned: it counts toward quorum, but the group does not start there. Node n214 is cordoned: it counts toward quorum, but the group does not start there."
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, IMPOSSIBLE Cordoned — Node n208 is cordoned: it counts toward quorum, but the group does not start there."
  n214: "counted, IMPOSSIBLE Cordoned — Node n214 is cordoned: it counts toward quorum, but the group does not start there."
not done:
  - "Move (Unschedulable): NoEligibleOwner — No owner can take over. Node n208 is cordoned: it counts toward quorum, but the group does not start there. Node n214 is cordoned: it counts toward quorum, but the group does not start there."
advice:
  - "Find out why db-0 is not ready, and fix the cause — kubectl describe pod db-0 -n shop"
  - Let n208 take pods again — kubectl uncordon n208
  - Let n214 take pods again — kubectl uncordon n214
look again: 15s
