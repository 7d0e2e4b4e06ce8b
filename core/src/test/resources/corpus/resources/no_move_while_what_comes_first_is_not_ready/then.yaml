steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n208, epoch 2"
resources:
  - "address: Waiting — no endpoints"
  - "db: db-0 Ready"
conditions:
  Ready: "FALSE WaitsForObject — Resource address is not ready: no endpoints"
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: "FALSE WaitsForObject — Resource address is not ready: no endpoints"
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE WaitsForResource — If n208 failed, the group could not start elsewhere. Resource db waits for these resources to be ready: address (no endpoints)."
votes:
  n202: "counted, READY Eligible"
  n208: "counted, ACTIVE Claimed"
  n214: "counted, READY Eligible"
not done:
  - "Failback to n202: WaitsForResource — Resource db waits for these resources to be ready: address (no endpoints)."
look again: 2s
