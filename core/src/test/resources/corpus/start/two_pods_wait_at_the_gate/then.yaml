steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "nowhere, epoch 0"
resources:
  - "main: db-a Waiting"
conditions:
  Ready: "FALSE SeveralPods — db-a, db-b are waiting at the scheduling gate, but only one pod may start. Make the workload remove the others."
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: "FALSE SeveralPods — db-a, db-b are waiting at the scheduling gate, but only one pod may start. Make the workload remove the others."
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: "TRUE SeveralPods — db-a, db-b are waiting at the scheduling gate, but only one pod may start. Make the workload remove the others."
  ReadyToFailOver: FALSE NotActive — The group starts next on n202.
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start of main: SeveralPods — db-a, db-b are waiting at the scheduling gate, but only one pod may start. Make the workload remove the others."
advice:
  - "Make the workload remove its surplus pods, for example by resuming a paused rollout — kubectl -n shop edit Deployment db"
look again: 15s
