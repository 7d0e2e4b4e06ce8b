steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n202, epoch 1"
resources:
  - "db: db-0 Ready"
  - "backup: backup-29 Waiting"
conditions:
  Ready: "FALSE Cordoned — The group has claimed n202 but cannot start a pod there. Node n202 is cordoned: it counts toward quorum, but the group does not start there."
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: "FALSE Cordoned — The group has claimed n202 but cannot start a pod there. Node n202 is cordoned: it counts toward quorum, but the group does not start there."
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NoFencing — If n202 failed, an administrator would have to confirm that it is powered off. Create a FencingMethod that selects the node."
votes:
  n202: "counted, ACTIVE Cordoned — Node n202 is cordoned. Running pods stay there; once they are drained or deleted, the group starts on another owner."
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start of backup: Cordoned — The group has claimed n202 but cannot start a pod there. Node n202 is cordoned: it counts toward quorum, but the group does not start there."
advice:
  - Check which nodes can be fenced — kubectl get fencingmethods -o wide
look again: 15s
