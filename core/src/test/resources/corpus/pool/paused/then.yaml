steps: []
verdict: "YES — The group has 2 of 3 owners online and needs 2. Missing: n2 (no Node object)."
active: "n1, epoch 3"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: TRUE Active — The group is active on n1 under epoch 3.
  Quorate: "TRUE Majority — The group has 2 of 3 owners online and needs 2. Missing: n2 (no Node object)."
  Active: TRUE InstancesReady — db-0 is ready on n1.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE Paused — The group does not fail over because spec.run is not Always.
  OwnersSelected: FALSE ReplacementPending — Owner n2 no longer exists. Nothing is replaced while spec.run is Paused.
votes:
  n1: "counted, ACTIVE Claimed"
  n2: "missing, IMPOSSIBLE NodeMissing — Node n2 does not exist."
  n3: "counted, READY Eligible"
not done:
  - "Start: Paused — spec.run is Paused, so nothing is started, stopped or moved."
advice:
  - Let the group run and fail over again — kubectl quorate resume orders-db -n shop
look again: on the next event
