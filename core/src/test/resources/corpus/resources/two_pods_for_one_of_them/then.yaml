steps: []
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "n202, epoch 1"
resources:
  - "db: db-0 Ready"
  - "exporter: exporter-a Waiting"
conditions:
  Ready: "FALSE SeveralPods — exporter-a, exporter-b wait at the gate, and only one may pass: bring the workload down to one replica"
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: "FALSE SeveralPods — exporter-a, exporter-b wait at the gate, and only one may pass: bring the workload down to one replica"
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NoFencing — if n202 were lost, only a person could say that it is off: declare a FencingMethod that selects it"
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start of exporter: SeveralPods — exporter-a, exporter-b wait at the gate, and only one may pass: bring the workload down to one replica"
look again: 15s
