steps: []
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "nowhere, epoch 1"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: "FALSE AllOwnersAvoided — n202: Unschedulable; avoided until 2026-11-23T12:01:00Z; n208: Unschedulable; avoided until 2026-11-23T12:02:00Z; n214: Unschedulable; avoided until 2026-11-23T12:04:00Z; see the pod's log and events, and fix what fails there; then create a Relocation with spec.to to start on a node at once"
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: "FALSE NoEligibleOwner — no owner can take over: n202 (Unschedulable; avoided until 2026-11-23T12:01:00Z), n208 (Unschedulable; avoided until 2026-11-23T12:02:00Z), n214 (Unschedulable; avoided until 2026-11-23T12:04:00Z)"
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: "TRUE AllOwnersAvoided — n202: Unschedulable; avoided until 2026-11-23T12:01:00Z; n208: Unschedulable; avoided until 2026-11-23T12:02:00Z; n214: Unschedulable; avoided until 2026-11-23T12:04:00Z; see the pod's log and events, and fix what fails there; then create a Relocation with spec.to to start on a node at once"
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, DELAYED Avoided — Unschedulable; avoided until 2026-11-23T12:01:00Z"
  n208: "counted, DELAYED Avoided — Unschedulable; avoided until 2026-11-23T12:02:00Z"
  n214: "counted, DELAYED Avoided — Unschedulable; avoided until 2026-11-23T12:04:00Z"
not done:
  - "Start: NoEligibleOwner — no owner can take over: n202 (Unschedulable; avoided until 2026-11-23T12:01:00Z), n208 (Unschedulable; avoided until 2026-11-23T12:02:00Z), n214 (Unschedulable; avoided until 2026-11-23T12:04:00Z)"
  - "Start on n202: Avoided — Unschedulable; avoided until 2026-11-23T12:01:00Z"
  - "Start on n208: Avoided — Unschedulable; avoided until 2026-11-23T12:02:00Z"
  - "Start on n214: Avoided — Unschedulable; avoided until 2026-11-23T12:04:00Z"
look again: 15s
