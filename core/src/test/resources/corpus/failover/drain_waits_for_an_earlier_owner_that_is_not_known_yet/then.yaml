steps: []
verdict: "YES — The group has 2 of 3 owners online and needs 2. Missing: n208 (no heartbeat seen yet)."
active: "nowhere, epoch 1"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: "FALSE Settling — The group waits for a first heartbeat from owners earlier in its list: n208."
  Quorate: "TRUE Majority — The group has 2 of 3 owners online and needs 2. Missing: n208 (no heartbeat seen yet)."
  Active: "FALSE Settling — The group waits for a first heartbeat from owners earlier in its list: n208."
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive — The group starts next on n214.
votes:
  n202: "counted, IMPOSSIBLE Cordoned — Node n202 is cordoned: it counts toward quorum, but the group does not start there."
  n208: "missing, IMPOSSIBLE Unproven — Node n208 has not sent a heartbeat (Lease renewal) since the operator began watching. Its boot ID is boot-1."
  n214: "counted, READY Eligible"
not done:
  - "Start: Settling — The group waits for a first heartbeat from owners earlier in its list: n208."
  - "Start on n202: Cordoned — Node n202 is cordoned: it counts toward quorum, but the group does not start there."
  - "Start on n208: Unproven — Node n208 has not sent a heartbeat (Lease renewal) since the operator began watching. Its boot ID is boot-1."
advice:
  - Let n202 take pods again — kubectl uncordon n202
look again: 15s
