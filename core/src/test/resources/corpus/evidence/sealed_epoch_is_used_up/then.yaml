steps:
  - write group record: "Released: The group released its claim on n202 because n202 stopped responding (NodeSilent)."
    epoch: 1
    owners: "n202, n208, n214"
    claim: released n202 in boot-1 because NodeSilent
    instances:
      - "db-0 on n202, epoch 1, stopped by SelfFenced"
    votes: "halt [db-0]"
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n202, epoch 1"
resources: []
conditions:
  Ready: FALSE Waiting — The group is waiting for StatefulSet db to create its next pod.
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: FALSE Waiting — The group is waiting for StatefulSet db to create its next pod.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NoSuccessor — If n202 failed, no other owner could take over. Node n208 is cordoned: it counts toward quorum, but the group does not start there. Node n214 is cordoned: it counts toward quorum, but the group does not start there."
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, IMPOSSIBLE Cordoned — Node n208 is cordoned: it counts toward quorum, but the group does not start there."
  n214: "counted, IMPOSSIBLE Cordoned — Node n214 is cordoned: it counts toward quorum, but the group does not start there."
not done:
  - "Start of main: Waiting — The group is waiting for StatefulSet db to create its next pod."
advice:
  - Let n208 take pods again — kubectl uncordon n208
  - Let n214 take pods again — kubectl uncordon n214
look again: 15s
