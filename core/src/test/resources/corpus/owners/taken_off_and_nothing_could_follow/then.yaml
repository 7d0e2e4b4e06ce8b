steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n202, epoch 1"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: TRUE Active — The group is active on n202 under epoch 1.
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: "TRUE InstancesReady — db-0 is ready on n202. Failover from n202 is on hold. Node n202 is no longer in spec.nodes, but the group stays there until it can start elsewhere. Make an owner available, or add the node to spec.nodes again. The group starts after group shop/ledger, which does not exist. Create that group, or remove the constraint."
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE WaitsForGroup — If n202 failed, the group could not start elsewhere. The group starts after group shop/ledger, which does not exist. Create that group, or remove the constraint."
votes:
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
  n220: "counted, READY Eligible"
not done:
  - "Failover from n202: WaitsForGroup — Node n202 is no longer in spec.nodes, but the group stays there until it can start elsewhere. Make an owner available, or add the node to spec.nodes again. The group starts after group shop/ledger, which does not exist. Create that group, or remove the constraint."
advice:
  - Correct spec.constraints — kubectl edit rg orders-db -n shop
look again: on the next event
