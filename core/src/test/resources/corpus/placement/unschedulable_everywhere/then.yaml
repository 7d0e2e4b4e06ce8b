steps: []
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "n214, epoch 3"
resources:
  - "main: db-0 Starting — 0/9 nodes are available: Insufficient memory"
conditions:
  Ready: "FALSE AllOwnersAvoided — n202: Unschedulable; avoided until 2026-11-23T12:04:00Z; n208: Unschedulable; avoided until 2026-11-23T12:04:00Z; n214: has not come up there; see the pod's log and events, and fix what fails there; then create a Relocation with spec.to to start on a node at once"
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: "FALSE Starting — db-0 starts on n214: 0/9 nodes are available: Insufficient memory; not moved: no owner can take over: n202 (Unschedulable; avoided until 2026-11-23T12:04:00Z), n208 (Unschedulable; avoided until 2026-11-23T12:04:00Z)"
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: "TRUE AllOwnersAvoided — n202: Unschedulable; avoided until 2026-11-23T12:04:00Z; n208: Unschedulable; avoided until 2026-11-23T12:04:00Z; n214: has not come up there; see the pod's log and events, and fix what fails there; then create a Relocation with spec.to to start on a node at once"
  ReadyToFailOver: "FALSE NoSuccessor — if n214 were lost, nobody could follow: n202 (Unschedulable; avoided until 2026-11-23T12:04:00Z), n208 (Unschedulable; avoided until 2026-11-23T12:04:00Z)"
votes:
  n202: "counted, DELAYED Avoided — Unschedulable; avoided until 2026-11-23T12:04:00Z"
  n208: "counted, DELAYED Avoided — Unschedulable; avoided until 2026-11-23T12:04:00Z"
  n214: "counted, ACTIVE Claimed"
not done:
  - "Start on n202: Avoided — Unschedulable; avoided until 2026-11-23T12:04:00Z"
  - "Start on n208: Avoided — Unschedulable; avoided until 2026-11-23T12:04:00Z"
  - "Move (Unschedulable): NoEligibleOwner — no owner can take over: n202 (Unschedulable; avoided until 2026-11-23T12:04:00Z), n208 (Unschedulable; avoided until 2026-11-23T12:04:00Z)"
look again: 15s
