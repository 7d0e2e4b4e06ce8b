steps: []
verdict: "YES — 2 of 3 owners online, 2 needed; missing: n214 (Lease silent)"
active: "nowhere, epoch 0"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: "FALSE NoEligibleOwner — no owner can take over: n202 (lacks the label disk=ssd), n208 (lacks the label disk=ssd), n214 (Lease silent; boot id boot-1)"
  Quorate: "TRUE Majority — 2 of 3 owners online, 2 needed; missing: n214 (Lease silent)"
  Active: "FALSE NoEligibleOwner — no owner can take over: n202 (lacks the label disk=ssd), n208 (lacks the label disk=ssd), n214 (Lease silent; boot id boot-1)"
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: "TRUE NoEligibleOwner — no owner can take over: n202 (lacks the label disk=ssd), n208 (lacks the label disk=ssd), n214 (Lease silent; boot id boot-1)"
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, IMPOSSIBLE NotSchedulable — lacks the label disk=ssd"
  n208: "counted, IMPOSSIBLE NotSchedulable — lacks the label disk=ssd"
  n214: "missing, IMPOSSIBLE NodeSilent — Lease silent; boot id boot-1"
not done:
  - "Start: NoEligibleOwner — no owner can take over: n202 (lacks the label disk=ssd), n208 (lacks the label disk=ssd), n214 (Lease silent; boot id boot-1)"
  - "Start on n202: NotSchedulable — lacks the label disk=ssd"
  - "Start on n208: NotSchedulable — lacks the label disk=ssd"
  - "Start on n214: NodeSilent — Lease silent; boot id boot-1"
look again: 15s
