steps: []
verdict: "YES — The group has 2 of 3 owners online and needs 2. Missing: n208 (no heartbeat seen yet)."
active: "n202, epoch 1"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: TRUE Active — The group is active on n202 under epoch 1.
  Quorate: "TRUE Majority — The group has 2 of 3 owners online and needs 2. Missing: n208 (no heartbeat seen yet)."
  Active: TRUE InstancesReady — db-0 is ready on n202.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NoMargin — The group would lose quorum if n202 or n214 failed.
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "missing, IMPOSSIBLE Unproven — Node n208 has not sent a heartbeat (Lease renewal) since the operator began watching. Its boot ID is boot-1."
  n214: "counted, READY Eligible"
not done:
  - "Move (Relocation): Settling — The group waits for a first heartbeat from owners earlier in its list: n208."
relocations:
  - "maintenance WAITING — The group waits for a first heartbeat from owners earlier in its list: n208."
look again: 17s
