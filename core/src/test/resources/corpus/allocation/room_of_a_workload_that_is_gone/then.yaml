steps:
  - write node record n202: room for epoch 1
    is: up in boot-1
    groups:
      - shop/orders-db
    allocations:
      - shop/orders-db epoch 1
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "n202, epoch 1"
resources: []
conditions:
  Ready: "FALSE NoWorkload — no pod waits at the gate: label the pod template of one StatefulSet, Deployment or Job quorate.io/group: orders-db"
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: "FALSE NoWorkload — no pod waits at the gate: label the pod template of one StatefulSet, Deployment or Job quorate.io/group: orders-db"
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NoWorkload — if n202 were lost, the group could not start: no pod waits at the gate: label the pod template of one StatefulSet, Deployment or Job quorate.io/group: orders-db"
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start of main: NoWorkload — no pod waits at the gate: label the pod template of one StatefulSet, Deployment or Job quorate.io/group: orders-db"
look again: 15s
