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
  ReadyToFailOver: FALSE Paused — The group does not fail over because spec.run is not Always.
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start: Paused — spec.run is Paused, so nothing is started, stopped or moved."
  - "Move (Relocation): Paused — spec.run is Paused, so nothing is started, stopped or moved."
advice:
  - Let the group run and fail over again — kubectl quorate resume orders-db -n shop
relocations:
  - "maintenance WAITING — spec.run is Paused, so nothing is started, stopped or moved."
look again: 1800s
