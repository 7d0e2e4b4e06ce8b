steps:
  - delete db-0 with grace 0: OutOfService
verdict: "YES — 2 of 3 owners online, 2 needed; missing: n202 (Lease silent)"
active: "nowhere, epoch 1"
resources: []
conditions:
  Ready: FALSE Waiting — waits for the next pod of StatefulSet db
  Quorate: "TRUE Majority — 2 of 3 owners online, 2 needed; missing: n202 (Lease silent)"
  Active: FALSE Waiting — waits for the next pod of StatefulSet db
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "missing, IMPOSSIBLE NodeSilent — Lease silent; boot id boot-1"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start of main: Waiting — waits for the next pod of StatefulSet db"
  - "Start on n202: NodeSilent — Lease silent; boot id boot-1"
look again: 15s
