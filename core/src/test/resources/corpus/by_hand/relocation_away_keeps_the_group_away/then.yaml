steps: []
verdict: "YES — 2 of 3 owners online, 2 needed; missing: n214 (Lease silent)"
active: "nowhere, epoch 1"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: "FALSE NoEligibleOwner — no owner can take over: n202 (relocation maintenance keeps the group away until 2026-11-23T12:30:00Z, unless it is deleted), n208 (cordoned: votes, but is not made active), n214 (Lease silent; boot id boot-1)"
  Quorate: "TRUE Majority — 2 of 3 owners online, 2 needed; missing: n214 (Lease silent)"
  Active: "FALSE NoEligibleOwner — no owner can take over: n202 (relocation maintenance keeps the group away until 2026-11-23T12:30:00Z, unless it is deleted), n208 (cordoned: votes, but is not made active), n214 (Lease silent; boot id boot-1)"
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, IMPOSSIBLE Relocation — relocation maintenance keeps the group away until 2026-11-23T12:30:00Z, unless it is deleted"
  n208: "counted, IMPOSSIBLE Cordoned — cordoned: votes, but is not made active"
  n214: "missing, IMPOSSIBLE NodeSilent — Lease silent; boot id boot-1"
not done:
  - "Start: NoEligibleOwner — no owner can take over: n202 (relocation maintenance keeps the group away until 2026-11-23T12:30:00Z, unless it is deleted), n208 (cordoned: votes, but is not made active), n214 (Lease silent; boot id boot-1)"
  - "Start on n202: Relocation — relocation maintenance keeps the group away until 2026-11-23T12:30:00Z, unless it is deleted"
  - "Start on n208: Cordoned — cordoned: votes, but is not made active"
  - "Start on n214: NodeSilent — Lease silent; boot id boot-1"
relocations:
  - "maintenance WAITING — no owner can take over: n202 (relocation maintenance keeps the group away until 2026-11-23T12:30:00Z, unless it is deleted), n208 (cordoned: votes, but is not made active), n214 (Lease silent; boot id boot-1)"
look again: 15s
