steps: []
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "n202, epoch 1"
resources:
  - "config: Waiting — ConfigMap db-settings does not exist"
  - "db: db-0 Ready"
conditions:
  Ready: "FALSE WaitsForObject — config is not ready: ConfigMap db-settings does not exist"
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: "FALSE WaitsForObject — config is not ready: ConfigMap db-settings does not exist"
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE WaitsForResource — if n202 were lost, the group could not start: db starts after config (ConfigMap db-settings does not exist)"
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
look again: 2s
