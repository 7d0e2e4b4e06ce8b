steps: []
verdict: "YES — 2 of 3 owners online, 2 needed; missing: n202 (Lease silent)"
active: "nowhere, epoch 0"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: "FALSE NoEligibleOwner — no owner can take over: n202 (Lease silent; boot id boot-1), n208 (the group starts on its home node n202 only), n214 (the group starts on its home node n202 only)"
  Quorate: "TRUE Majority — 2 of 3 owners online, 2 needed; missing: n202 (Lease silent)"
  Active: "FALSE NoEligibleOwner — no owner can take over: n202 (Lease silent; boot id boot-1), n208 (the group starts on its home node n202 only), n214 (the group starts on its home node n202 only)"
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "missing, IMPOSSIBLE NodeSilent — Lease silent; boot id boot-1"
  n208: "counted, IMPOSSIBLE NotHome — the group starts on its home node n202 only"
  n214: "counted, IMPOSSIBLE NotHome — the group starts on its home node n202 only"
not done:
  - "Start: NoEligibleOwner — no owner can take over: n202 (Lease silent; boot id boot-1), n208 (the group starts on its home node n202 only), n214 (the group starts on its home node n202 only)"
  - "Start on n202: NodeSilent — Lease silent; boot id boot-1"
  - "Start on n208: NotHome — the group starts on its home node n202 only"
  - "Start on n214: NotHome — the group starts on its home node n202 only"
look again: 15s
