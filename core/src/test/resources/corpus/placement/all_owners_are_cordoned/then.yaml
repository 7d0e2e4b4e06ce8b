steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n1, epoch 3"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: "FALSE Cordoned — The group is down because these owners are cordoned, and no other can run it: n1, n2, n3. Run `kubectl uncordon n1`, or add another node to spec.nodes."
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: "FALSE Cordoned — The group has claimed n1 but cannot start a pod there. Node n1 is cordoned: it counts toward quorum, but the group does not start there."
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: "TRUE Cordoned — The group is down because these owners are cordoned, and no other can run it: n1, n2, n3. Run `kubectl uncordon n1`, or add another node to spec.nodes."
  ReadyToFailOver: "FALSE NoSuccessor — If n1 failed, no other owner could take over. Node n2 is cordoned: it counts toward quorum, but the group does not start there. Node n3 is cordoned: it counts toward quorum, but the group does not start there."
votes:
  n1: "counted, ACTIVE Cordoned — Node n1 is cordoned. Running pods stay there; once they are drained or deleted, the group starts on another owner."
  n2: "counted, IMPOSSIBLE Cordoned — Node n2 is cordoned: it counts toward quorum, but the group does not start there."
  n3: "counted, IMPOSSIBLE Cordoned — Node n3 is cordoned: it counts toward quorum, but the group does not start there."
not done:
  - "Start of main: Cordoned — The group has claimed n1 but cannot start a pod there. Node n1 is cordoned: it counts toward quorum, but the group does not start there."
  - "Move (Cordoned): NoEligibleOwner — No owner can take over. Node n2 is cordoned: it counts toward quorum, but the group does not start there. Node n3 is cordoned: it counts toward quorum, but the group does not start there."
advice:
  - Let n1 take pods again — kubectl uncordon n1
  - Let n2 take pods again — kubectl uncordon n2
  - Let n3 take pods again — kubectl uncordon n3
look again: 15s
