steps: []
verdict: "OPEN — The group has 0 of 3 owners online and needs 2. Missing: n202 (no heartbeat seen yet), n208 (no heartbeat seen yet), n214 (no heartbeat seen yet)."
active: "n202, epoch 1"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: TRUE Active — The group is active on n202 under epoch 1.
  Quorate: "UNKNOWN OperatorBlind — The group has 0 of 3 owners online and needs 2. Missing: n202 (no heartbeat seen yet), n208 (no heartbeat seen yet), n214 (no heartbeat seen yet). Nothing is started or stopped until it is clear whether the group has quorum."
  Active: TRUE InstancesReady — db-0 is ready on n202.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE OperatorBlind
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE OwnersPending — The change to spec.nodes is not applied yet because the group would lose quorum. The new list has 0 of 3 owners online and needs 2. Missing: n202 (no heartbeat seen yet), n302 (no Node object), n308 (no Node object). Bring these nodes online, or correct spec.nodes."
votes:
  n202: "missing, IMPOSSIBLE Unproven — Node n202 has not sent a heartbeat (Lease renewal) since the operator began watching. Its boot ID is boot-1."
  n208: "missing, IMPOSSIBLE Unproven — Node n208 has not sent a heartbeat (Lease renewal) since the operator began watching. Its boot ID is boot-1."
  n214: "missing, IMPOSSIBLE Unproven — Node n214 has not sent a heartbeat (Lease renewal) since the operator began watching. Its boot ID is boot-1."
not done:
  - "Change of owners: OwnersPending — The change to spec.nodes is not applied yet because the group would lose quorum. The new list has 0 of 3 owners online and needs 2. Missing: n202 (no heartbeat seen yet), n302 (no Node object), n308 (no Node object). Bring these nodes online, or correct spec.nodes."
advice:
  - "Correct spec.nodes, or bring its nodes online — kubectl edit rg orders-db -n shop"
look again: 17s
