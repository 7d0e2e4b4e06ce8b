steps: []
verdict: "OPEN — The group has 1 of 3 owners online and needs 2. Missing: n208 (no heartbeat seen yet), n214 (no heartbeat seen yet)."
active: "n202, epoch 1"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: TRUE Active — The group is active on n202 under epoch 1.
  Quorate: "UNKNOWN OperatorBlind — The group has 1 of 3 owners online and needs 2. Missing: n208 (no heartbeat seen yet), n214 (no heartbeat seen yet). Nothing is started or stopped until it is clear whether the group has quorum."
  Active: TRUE InstancesReady — db-0 is ready on n202.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE OperatorBlind
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NotQuorate — The group has 1 of 3 owners online and needs 2. Missing: n208 (no heartbeat seen yet), n214 (no heartbeat seen yet)."
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "missing, IMPOSSIBLE Unproven — Node n208 has not sent a heartbeat (Lease renewal) since the operator began watching. Its boot ID is boot-1."
  n214: "missing, IMPOSSIBLE Unproven — Node n214 has not sent a heartbeat (Lease renewal) since the operator began watching. Its boot ID is boot-1."
not done:
  - "Start: Waiting — Nothing starts without quorum. The group has 1 of 3 owners online and needs 2. Missing: n208 (no heartbeat seen yet), n214 (no heartbeat seen yet)."
  - "Move (GroupIsThere): Waiting — Nothing starts without quorum. The group has 1 of 3 owners online and needs 2. Missing: n208 (no heartbeat seen yet), n214 (no heartbeat seen yet)."
look again: 17s
