steps: []
verdict: "YES — The group has 2 of 3 owners online and needs 2. Missing: n202 (no heartbeat seen yet)."
active: "nowhere, epoch 0"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: "FALSE Settling — The group waits for a first heartbeat from owners earlier in its list: n202."
  Quorate: "TRUE Majority — The group has 2 of 3 owners online and needs 2. Missing: n202 (no heartbeat seen yet)."
  Active: "FALSE Settling — The group waits for a first heartbeat from owners earlier in its list: n202."
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive — The group starts next on n208.
votes:
  n202: "missing, IMPOSSIBLE Unproven — Node n202 has not sent a heartbeat (Lease renewal) since the operator began watching. Its boot ID is boot-1."
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start: Settling — The group waits for a first heartbeat from owners earlier in its list: n202."
  - "Start on n202: Unproven — Node n202 has not sent a heartbeat (Lease renewal) since the operator began watching. Its boot ID is boot-1."
look again: 15s
