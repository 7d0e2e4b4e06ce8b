steps: []
verdict: "OPEN — The group has 1 of 3 owners online and needs 2. Missing: n208 (no heartbeats, like most nodes; not treated as failed yet), n214 (no heartbeats, like most nodes; not treated as failed yet)."
active: "n202, epoch 1"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: TRUE Active — The group is active on n202 under epoch 1.
  Quorate: "UNKNOWN OperatorBlind — The group has 1 of 3 owners online and needs 2. Missing: n208 (no heartbeats, like most nodes; not treated as failed yet), n214 (no heartbeats, like most nodes; not treated as failed yet). Nothing is started or stopped until it is clear whether the group has quorum."
  Active: TRUE InstancesReady — db-0 is ready on n202.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE OperatorBlind
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NotQuorate — The group has 1 of 3 owners online and needs 2. Missing: n208 (no heartbeats, like most nodes; not treated as failed yet), n214 (no heartbeats, like most nodes; not treated as failed yet)."
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "missing, IMPOSSIBLE MostNodesSilent — Node n208 stopped sending heartbeats together with most nodes, so it is not treated as failed yet. Its boot ID is boot-1."
  n214: "missing, IMPOSSIBLE MostNodesSilent — Node n214 stopped sending heartbeats together with most nodes, so it is not treated as failed yet. Its boot ID is boot-1."
not done:
  - "Start: Waiting — Nothing starts without quorum. The group has 1 of 3 owners online and needs 2. Missing: n208 (no heartbeats, like most nodes; not treated as failed yet), n214 (no heartbeats, like most nodes; not treated as failed yet)."
look again: 40s
