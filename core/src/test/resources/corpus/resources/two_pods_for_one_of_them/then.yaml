steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n202, epoch 1"
resources:
  - "db: db-0 Ready"
  - "exporter: exporter-a Waiting"
conditions:
  Ready: "FALSE SeveralPods — exporter-a, exporter-b are waiting at the scheduling gate, but only one pod may start. Make the workload remove the others."
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: "FALSE SeveralPods — exporter-a, exporter-b are waiting at the scheduling gate, but only one pod may start. Make the workload remove the others."
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: "TRUE SeveralPods — exporter-a, exporter-b are waiting at the scheduling gate, but only one pod may start. Make the workload remove the others."
  ReadyToFailOver: "FALSE NoFencing — If n202 failed, an administrator would have to confirm that it is powered off. Create a FencingMethod that selects the node."
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start of exporter: SeveralPods — exporter-a, exporter-b are waiting at the scheduling gate, but only one pod may start. Make the workload remove the others."
advice:
  - "Make the workload remove its surplus pods, for example by resuming a paused rollout — kubectl -n shop edit Deployment exporter"
  - Check which nodes can be fenced — kubectl get fencingmethods -o wide
look again: 15s
