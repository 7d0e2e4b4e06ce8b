steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n202, epoch 1"
resources:
  - "config: Waiting — ConfigMap db-settings does not exist"
  - "db: db-0 Ready"
conditions:
  Ready: "FALSE WaitsForObject — Resource config is not ready: ConfigMap db-settings does not exist"
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: "FALSE WaitsForObject — Resource config is not ready: ConfigMap db-settings does not exist"
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE WaitsForResource — If n202 failed, the group could not start elsewhere. Resource db waits for these resources to be ready: config (ConfigMap db-settings does not exist)."
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
look again: 2s
