steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n202, epoch 1"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: TRUE Active — The group is active on n202 under epoch 1.
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: TRUE InstancesReady — db-0 is ready on n202.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE WaitsForGroup — If n202 failed, the group could not start elsewhere. The group starts after group shop/ledger, which is not active and ready yet."
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Move (Relocation): WaitsForGroup — The group starts after group shop/ledger, which is not active and ready yet."
advice:
  - Correct spec.constraints — kubectl edit rg orders-db -n shop
relocations:
  - "maintenance WAITING — The group starts after group shop/ledger, which is not active and ready yet."
look again: 1800s
