steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "nowhere, epoch 0"
resources:
  - "main: db-a Waiting"
conditions:
  Ready: "FALSE SeveralPods — db-a, db-b are waiting at the scheduling gate, but only one pod may start. Scale the workload down to one replica."
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: "FALSE SeveralPods — db-a, db-b are waiting at the scheduling gate, but only one pod may start. Scale the workload down to one replica."
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: "TRUE SeveralPods — db-a, db-b are waiting at the scheduling gate, but only one pod may start. Scale the workload down to one replica."
  ReadyToFailOver: FALSE NotActive — The group starts next on n202.
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start of main: SeveralPods — db-a, db-b are waiting at the scheduling gate, but only one pod may start. Scale the workload down to one replica."
advice:
  - Scale the workload down to one replica — kubectl -n shop edit Deployment db
look again: 15s
