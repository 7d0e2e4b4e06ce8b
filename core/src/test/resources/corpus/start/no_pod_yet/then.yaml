steps: []
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "nowhere, epoch 0"
resources: []
conditions:
  Ready: "FALSE NoWorkload — no pod waits at the gate: label the pod template of one StatefulSet, Deployment or Job quorate.io/group: orders-db"
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: "FALSE NoWorkload — no pod waits at the gate: label the pod template of one StatefulSet, Deployment or Job quorate.io/group: orders-db"
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start of main: NoWorkload — no pod waits at the gate: label the pod template of one StatefulSet, Deployment or Job quorate.io/group: orders-db"
look again: 15s
