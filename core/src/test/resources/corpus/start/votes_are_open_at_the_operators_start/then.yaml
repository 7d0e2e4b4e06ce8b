steps: []
verdict: "OPEN — The group has 1 of 3 owners online and needs 2. Missing: n208 (no heartbeat seen yet), n214 (no heartbeat seen yet)."
active: "nowhere, epoch 0"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: "FALSE Waiting — Nothing starts without quorum. The group has 1 of 3 owners online and needs 2. Missing: n208 (no heartbeat seen yet), n214 (no heartbeat seen yet)."
  Quorate: "UNKNOWN OperatorBlind — The group has 1 of 3 owners online and needs 2. Missing: n208 (no heartbeat seen yet), n214 (no heartbeat seen yet). Nothing is started or stopped until it is clear whether the group has quorum."
  Active: "FALSE Waiting — Nothing starts without quorum. The group has 1 of 3 owners online and needs 2. Missing: n208 (no heartbeat seen yet), n214 (no heartbeat seen yet)."
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE OperatorBlind
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, READY Eligible"
  n208: "missing, IMPOSSIBLE Unproven — Node n208 has not sent a heartbeat (Lease renewal) since the operator began watching. Its boot ID is boot-1."
  n214: "missing, IMPOSSIBLE Unproven — Node n214 has not sent a heartbeat (Lease renewal) since the operator began watching. Its boot ID is boot-1."
not done:
  - "Start: Waiting — Nothing starts without quorum. The group has 1 of 3 owners online and needs 2. Missing: n208 (no heartbeat seen yet), n214 (no heartbeat seen yet)."
look again: 15s
