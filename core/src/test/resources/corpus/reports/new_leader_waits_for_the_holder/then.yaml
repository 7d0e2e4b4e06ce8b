steps: []
verdict: "YES — The group has 2 of 3 owners online and needs 2. Missing: n1 (no heartbeat seen yet)."
active: "n1, epoch 2"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: TRUE Active — The group is active on n1 under epoch 2.
  Quorate: "TRUE Majority — The group has 2 of 3 owners online and needs 2. Missing: n1 (no heartbeat seen yet)."
  Active: TRUE InstancesReady — db-0 is ready on n1.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NoMargin — The group would lose quorum if n2 or n3 failed.
votes:
  n1: "missing, IMPOSSIBLE Unproven — Node n1 has not sent a heartbeat (Lease renewal) since the operator began watching. Its boot ID is boot-1."
  n2: "counted, READY Eligible"
  n3: "counted, READY Eligible"
look again: 11s
