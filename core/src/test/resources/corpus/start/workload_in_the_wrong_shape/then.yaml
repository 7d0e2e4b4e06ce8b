steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "nowhere, epoch 0"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: "FALSE InvalidWorkload — Deployment db: spec.strategy.type is RollingUpdate. set it to Recreate"
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: "FALSE InvalidWorkload — Deployment db: spec.strategy.type is RollingUpdate. set it to Recreate"
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: "TRUE InvalidWorkload — Deployment db: spec.strategy.type is RollingUpdate. set it to Recreate"
  ReadyToFailOver: FALSE NotActive — The group starts next on n202.
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start: InvalidWorkload — Deployment db: spec.strategy.type is RollingUpdate. set it to Recreate"
advice:
  - "Make the change that the message asks for, at its source if Helm or GitOps manages it — kubectl -n shop get statefulsets,deployments,jobs,pods"
look again: 15s
