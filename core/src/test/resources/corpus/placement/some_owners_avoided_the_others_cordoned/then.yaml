steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "nowhere, epoch 1"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: "FALSE NoEligibleOwner — No owner can take over. Node n202 is avoided until 2026-11-23T12:01:00Z (3 failures of main). Node n208 is cordoned: it counts toward quorum, but the group does not start there. Node n214 is cordoned: it counts toward quorum, but the group does not start there."
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: "FALSE NoEligibleOwner — No owner can take over. Node n202 is avoided until 2026-11-23T12:01:00Z (3 failures of main). Node n208 is cordoned: it counts toward quorum, but the group does not start there. Node n214 is cordoned: it counts toward quorum, but the group does not start there."
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, DELAYED Avoided — Node n202 is avoided until 2026-11-23T12:01:00Z (3 failures of main)."
  n208: "counted, IMPOSSIBLE Cordoned — Node n208 is cordoned: it counts toward quorum, but the group does not start there."
  n214: "counted, IMPOSSIBLE Cordoned — Node n214 is cordoned: it counts toward quorum, but the group does not start there."
not done:
  - "Start: NoEligibleOwner — No owner can take over. Node n202 is avoided until 2026-11-23T12:01:00Z (3 failures of main). Node n208 is cordoned: it counts toward quorum, but the group does not start there. Node n214 is cordoned: it counts toward quorum, but the group does not start there."
  - "Start on n202: Avoided — Node n202 is avoided until 2026-11-23T12:01:00Z (3 failures of main)."
  - "Start on n208: Cordoned — Node n208 is cordoned: it counts toward quorum, but the group does not start there."
  - "Start on n214: Cordoned — Node n214 is cordoned: it counts toward quorum, but the group does not start there."
advice:
  - Let n208 take pods again — kubectl uncordon n208
  - Let n214 take pods again — kubectl uncordon n214
  - "Once the cause of the failures is fixed, try n202 again — kubectl quorate move orders-db -n shop --to n202"
look again: 15s
