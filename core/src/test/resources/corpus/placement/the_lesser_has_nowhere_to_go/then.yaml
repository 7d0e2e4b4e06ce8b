steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n202, epoch 1"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: TRUE Active — The group is active on n202 under epoch 1.
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: TRUE InstancesReady — db-0 is ready on n202.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NoSuccessor — If n202 failed, no other owner could take over. Node n208 is cordoned: it counts toward quorum, but the group does not start there. Node n214 has too little memory: the group requests 4, and the node has 1 free."
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, IMPOSSIBLE Cordoned — Node n208 is cordoned: it counts toward quorum, but the group does not start there."
  n214: "counted, DELAYED NoRoom — Node n214 has too little memory: the group requests 4, and the node has 1 free."
not done:
  - "Move (GroupIsThere): NoEligibleOwner — No owner can take over. Node n208 is cordoned: it counts toward quorum, but the group does not start there. Node n214 has too little memory: the group requests 4, and the node has 1 free."
advice:
  - Let n208 take pods again — kubectl uncordon n208
  - Free capacity on n214 — kubectl describe node n214
look again: 60s
