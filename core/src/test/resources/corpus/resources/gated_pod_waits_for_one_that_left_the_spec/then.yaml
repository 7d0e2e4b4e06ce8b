steps: []
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "n202, epoch 1"
resources:
  - "db: db-0 Waiting"
conditions:
  Ready: "FALSE UnknownResource — exporter-0 on n202 is of resource exporter, which spec.resources does not name: name it there, or delete the pod"
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: "FALSE UnknownResource — exporter-0 on n202 is of resource exporter, which spec.resources does not name: name it there, or delete the pod"
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: "TRUE UnknownResource — exporter-0 on n202 is of resource exporter, which spec.resources does not name: name it there, or delete the pod"
  ReadyToFailOver: "FALSE NoFencing — if n202 were lost, only a person could say that it is off: declare a FencingMethod that selects it"
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start: UnknownResource — exporter-0 on n202 is of resource exporter, which spec.resources does not name: name it there, or delete the pod"
look again: 15s
