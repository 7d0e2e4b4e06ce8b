steps: []
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "n202, epoch 1"
resources:
  - "db: db-0 Ready"
conditions:
  Ready: "FALSE NoWorkload — no pod waits at the gate: label the pod template of one StatefulSet, Deployment or Job quorate.io/group: orders-db, quorate.io/resource: exporter"
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: "FALSE NoWorkload — no pod waits at the gate: label the pod template of one StatefulSet, Deployment or Job quorate.io/group: orders-db, quorate.io/resource: exporter"
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NoFencing — if n202 were lost, only a person could say that it is off: declare a FencingMethod that selects it"
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start of exporter: NoWorkload — no pod waits at the gate: label the pod template of one StatefulSet, Deployment or Job quorate.io/group: orders-db, quorate.io/resource: exporter"
look again: 15s
