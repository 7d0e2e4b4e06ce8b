steps: []
verdict: "YES — 2 of 3 owners online, 2 needed; missing: n202 (no Lease renewal seen yet)"
active: "nowhere, epoch 0"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: "FALSE Settling — waits for earlier owners of which nothing is known yet: n202"
  Quorate: "TRUE Majority — 2 of 3 owners online, 2 needed; missing: n202 (no Lease renewal seen yet)"
  Active: "FALSE Settling — waits for earlier owners of which nothing is known yet: n202"
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "missing, IMPOSSIBLE Unproven — no Lease renewal seen yet; boot id boot-1"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start: Settling — waits for earlier owners of which nothing is known yet: n202"
  - "Start on n202: Unproven — no Lease renewal seen yet; boot id boot-1"
look again: 15s
