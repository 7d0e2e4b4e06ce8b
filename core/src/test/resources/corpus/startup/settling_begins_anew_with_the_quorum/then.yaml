steps: []
verdict: "YES — 2 of 3 owners online, 2 needed; missing: n202 (Lease silent)"
active: "nowhere, epoch 4"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: "FALSE Settling — waits for all owners until 2026-11-23T12:01:50Z; missing: n202 (Lease silent)"
  Quorate: "TRUE Majority — 2 of 3 owners online, 2 needed; missing: n202 (Lease silent)"
  Active: "FALSE Settling — waits for all owners until 2026-11-23T12:01:50Z; missing: n202 (Lease silent)"
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "missing, IMPOSSIBLE NodeSilent — Lease silent; boot id boot-1"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start: Settling — waits for all owners until 2026-11-23T12:01:50Z; missing: n202 (Lease silent)"
  - "Start on n202: NodeSilent — Lease silent; boot id boot-1"
look again: 15s
