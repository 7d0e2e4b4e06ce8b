steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n202, epoch 1"
resources:
  - "db: db-0 Ready"
  - "exporter: exporter-0 Waiting"
conditions:
  Ready: "FALSE Cordoned — The group has claimed n202 but cannot start a pod there. Node n202 is cordoned: it counts toward quorum, but the group does not start there."
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: "FALSE Cordoned — The group has claimed n202 but cannot start a pod there. Node n202 is cordoned: it counts toward quorum, but the group does not start there."
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NoSuccessor — If n202 failed, no other owner could take over. Node n208 is cordoned: it counts toward quorum, but the group does not start there. Node n214 is cordoned: it counts toward quorum, but the group does not start there."
votes:
  n202: "counted, ACTIVE Cordoned — Node n202 is cordoned. Running pods stay there; once they are drained or deleted, the group starts on another owner."
  n208: "counted, IMPOSSIBLE Cordoned — Node n208 is cordoned: it counts toward quorum, but the group does not start there."
  n214: "counted, IMPOSSIBLE Cordoned — Node n214 is cordoned: it counts toward quorum, but the group does not start there."
not done:
  - "Start of exporter: Cordoned — The group has claimed n202 but cannot start a pod there. Node n202 is cordoned: it counts toward quorum, but the group does not start there."
  - "Move (Cordoned): NoEligibleOwner — No owner can take over. Node n208 is cordoned: it counts toward quorum, but the group does not start there. Node n214 is cordoned: it counts toward quorum, but the group does not start there."
advice:
  - Let n208 take pods again — kubectl uncordon n208
  - Let n214 take pods again — kubectl uncordon n214
look again: 15s
