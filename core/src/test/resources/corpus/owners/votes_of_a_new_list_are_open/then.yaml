steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n202, epoch 1"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: TRUE Active — The group is active on n202 under epoch 1.
  Quorate: "TRUE Majority — The group has 3 of 3 owners online and needs 2. The change to spec.nodes is not applied yet because it is not clear yet whether the new list has quorum. The new list has 1 of 3 owners online and needs 2. Missing: n302 (no heartbeat seen yet), n308 (no heartbeat seen yet)."
  Active: TRUE InstancesReady — db-0 is ready on n202.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE OwnersPending — The change to spec.nodes is not applied yet because it is not clear yet whether the new list has quorum. The new list has 1 of 3 owners online and needs 2. Missing: n302 (no heartbeat seen yet), n308 (no heartbeat seen yet)."
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Change of owners: OwnersPending — The change to spec.nodes is not applied yet because it is not clear yet whether the new list has quorum. The new list has 1 of 3 owners online and needs 2. Missing: n302 (no heartbeat seen yet), n308 (no heartbeat seen yet)."
advice:
  - "Correct spec.nodes, or bring its nodes online — kubectl edit rg orders-db -n shop"
look again: 17s
