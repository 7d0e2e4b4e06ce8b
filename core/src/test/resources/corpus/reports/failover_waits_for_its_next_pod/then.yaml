steps: []
verdict: "YES — The group has 2 of 3 owners online and needs 2. Missing: n1 (no heartbeats)."
active: "nowhere, epoch 2"
resources: []
conditions:
  Ready: FALSE Waiting — The group is waiting for StatefulSet db to create its next pod.
  Quorate: "TRUE Majority — The group has 2 of 3 owners online and needs 2. Missing: n1 (no heartbeats)."
  Active: FALSE Waiting — The group is waiting for StatefulSet db to create its next pod.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive — The group starts next on n2.
votes:
  n1: "missing, IMPOSSIBLE NodeSilent — Node n1 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
  n2: "counted, READY Eligible"
  n3: "counted, READY Eligible"
not done:
  - "Start of main: Waiting — The group is waiting for StatefulSet db to create its next pod."
  - "Start on n1: NodeSilent — Node n1 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
advice:
  - Repair n1 — kubectl describe node n1
look again: 1s
