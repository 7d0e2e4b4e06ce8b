steps: []
verdict: "YES — The group has 2 of 3 owners online and needs 2. Missing: n214 (no heartbeats)."
active: "nowhere, epoch 1"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: "FALSE NoEligibleOwner — No owner can take over. Relocation maintenance keeps the group off n202 until 2026-11-23T12:30:00Z, unless you delete the Relocation. Node n208 is cordoned: it counts toward quorum, but the group does not start there. Node n214 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
  Quorate: "TRUE Majority — The group has 2 of 3 owners online and needs 2. Missing: n214 (no heartbeats)."
  Active: "FALSE NoEligibleOwner — No owner can take over. Relocation maintenance keeps the group off n202 until 2026-11-23T12:30:00Z, unless you delete the Relocation. Node n208 is cordoned: it counts toward quorum, but the group does not start there. Node n214 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, IMPOSSIBLE Relocation — Relocation maintenance keeps the group off n202 until 2026-11-23T12:30:00Z, unless you delete the Relocation."
  n208: "counted, IMPOSSIBLE Cordoned — Node n208 is cordoned: it counts toward quorum, but the group does not start there."
  n214: "missing, IMPOSSIBLE NodeSilent — Node n214 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
not done:
  - "Start: NoEligibleOwner — No owner can take over. Relocation maintenance keeps the group off n202 until 2026-11-23T12:30:00Z, unless you delete the Relocation. Node n208 is cordoned: it counts toward quorum, but the group does not start there. Node n214 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
  - "Start on n202: Relocation — Relocation maintenance keeps the group off n202 until 2026-11-23T12:30:00Z, unless you delete the Relocation."
  - "Start on n208: Cordoned — Node n208 is cordoned: it counts toward quorum, but the group does not start there."
  - "Start on n214: NodeSilent — Node n214 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
advice:
  - Let n208 take pods again — kubectl uncordon n208
  - Allow n202 again — kubectl quorate move orders-db -n shop --cancel
  - Repair n214 — kubectl describe node n214
relocations:
  - "maintenance WAITING — No owner can take over. Relocation maintenance keeps the group off n202 until 2026-11-23T12:30:00Z, unless you delete the Relocation. Node n208 is cordoned: it counts toward quorum, but the group does not start there. Node n214 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
look again: 15s
