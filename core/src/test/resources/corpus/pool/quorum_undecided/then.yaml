steps: []
verdict: "OPEN — The group has 1 of 3 owners online and needs 2. Missing: n1 (no heartbeat seen yet), n3 (no heartbeat seen yet)."
active: "n1, epoch 3"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: TRUE Active — The group is active on n1 under epoch 3.
  Quorate: "UNKNOWN OperatorBlind — The group has 1 of 3 owners online and needs 2. Missing: n1 (no heartbeat seen yet), n3 (no heartbeat seen yet). Nothing is started or stopped until it is clear whether the group has quorum."
  Active: TRUE InstancesReady — db-0 is ready on n1.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE OperatorBlind
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NotQuorate — The group has 1 of 3 owners online and needs 2. Missing: n1 (no heartbeat seen yet), n3 (no heartbeat seen yet)."
  OwnersSelected: FALSE ReplacementPending — Owner n2 is cordoned. The owners change only while both the old and the new list have quorum.
votes:
  n1: "missing, IMPOSSIBLE Unproven — Node n1 has not sent a heartbeat (Lease renewal) since the operator began watching. Its boot ID is boot-1."
  n2: "counted, IMPOSSIBLE Cordoned — Node n2 is cordoned: it counts toward quorum, but the group does not start there."
  n3: "missing, IMPOSSIBLE Unproven — Node n3 has not sent a heartbeat (Lease renewal) since the operator began watching. Its boot ID is boot-1."
not done:
  - "Start: Waiting — Nothing starts without quorum. The group has 1 of 3 owners online and needs 2. Missing: n1 (no heartbeat seen yet), n3 (no heartbeat seen yet)."
advice:
  - Let n2 take pods again — kubectl uncordon n2
look again: 17s
