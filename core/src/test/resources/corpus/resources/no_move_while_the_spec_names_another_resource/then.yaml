steps: []
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "n208, epoch 2"
resources: []
conditions:
  Ready: "FALSE UnknownResource — db-0 on n208 is of resource db, which spec.resources does not name: name it there, or delete the pod"
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: "FALSE UnknownResource — db-0 on n208 is of resource db, which spec.resources does not name: name it there, or delete the pod"
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NoWorkload — if n208 were lost, the group could not start: no pod waits at the gate: label the pod template of one StatefulSet, Deployment or Job quorate.io/group: orders-db, quorate.io/resource: database; db-0 is of resource db, which spec.resources does not name"
votes:
  n202: "counted, READY Eligible"
  n208: "counted, ACTIVE Claimed"
  n214: "counted, READY Eligible"
not done:
  - "Start: UnknownResource — db-0 on n208 is of resource db, which spec.resources does not name: name it there, or delete the pod"
  - "Failback to n202: UnknownResource — db-0 on n208 is of resource db, which spec.resources does not name: name it there, or delete the pod"
look again: 15s
