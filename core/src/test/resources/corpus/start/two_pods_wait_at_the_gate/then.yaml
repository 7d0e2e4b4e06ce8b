steps: []
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "nowhere, epoch 0"
resources:
  - "main: db-a Waiting"
conditions:
  Ready: "FALSE SeveralPods — db-a, db-b wait at the gate, and only one may pass: bring the workload down to one replica"
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: "FALSE SeveralPods — db-a, db-b wait at the gate, and only one may pass: bring the workload down to one replica"
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start of main: SeveralPods — db-a, db-b wait at the gate, and only one may pass: bring the workload down to one replica"
look again: 15s
