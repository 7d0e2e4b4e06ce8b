steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "nowhere, epoch 0"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: "FALSE WaitsForGroup — The group starts after group shop/ledgr, which does not exist. Create that group, or remove the constraint."
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: "FALSE WaitsForGroup — The group starts after group shop/ledgr, which does not exist. Create that group, or remove the constraint."
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive — The group starts next on n202.
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start: WaitsForGroup — The group starts after group shop/ledgr, which does not exist. Create that group, or remove the constraint."
advice:
  - Correct spec.constraints — kubectl edit rg orders-db -n shop
look again: 15s
