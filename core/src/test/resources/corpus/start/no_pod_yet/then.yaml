steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "nowhere, epoch 0"
resources: []
conditions:
  Ready: "FALSE NoWorkload — No pod of the group is waiting at the scheduling gate. Label the pod template of one workload with `quorate.io/group: orders-db`."
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: "FALSE NoWorkload — No pod of the group is waiting at the scheduling gate. Label the pod template of one workload with `quorate.io/group: orders-db`."
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive — The group starts next on n202.
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start of main: NoWorkload — No pod of the group is waiting at the scheduling gate. Label the pod template of one workload with `quorate.io/group: orders-db`."
look again: 15s
