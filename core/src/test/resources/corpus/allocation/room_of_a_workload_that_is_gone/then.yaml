steps:
  - write node record n202: reserving capacity for epoch 1
    is: up in boot-1
    groups:
      - shop/orders-db
    allocations:
      - shop/orders-db epoch 1
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n202, epoch 1"
resources: []
conditions:
  Ready: "FALSE NoWorkload — No pod of the group is waiting at the scheduling gate. Label the pod template of one workload with `quorate.io/group: orders-db`."
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: "FALSE NoWorkload — No pod of the group is waiting at the scheduling gate. Label the pod template of one workload with `quorate.io/group: orders-db`."
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NoWorkload — If n202 failed, the group could not start elsewhere. No pod of the group is waiting at the scheduling gate. Label the pod template of one workload with `quorate.io/group: orders-db`."
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start of main: NoWorkload — No pod of the group is waiting at the scheduling gate. Label the pod template of one workload with `quorate.io/group: orders-db`."
look again: 15s
