steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "nowhere, epoch 1"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: "FALSE AllOwnersAvoided — The group has failed on every online owner. Node n202 is avoided until 2026-11-23T12:01:00Z (Unschedulable). Node n208 is avoided until 2026-11-23T12:02:00Z (Unschedulable). Node n214 is avoided until 2026-11-23T12:04:00Z (Unschedulable). Check the pod's logs and events, and fix the cause. Then create a Relocation with spec.to to start on a node immediately."
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: FALSE NoEligibleOwner — No owner can take over. Node n202 is avoided until 2026-11-23T12:01:00Z (Unschedulable). Node n208 is avoided until 2026-11-23T12:02:00Z (Unschedulable). Node n214 is avoided until 2026-11-23T12:04:00Z (Unschedulable).
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: "TRUE AllOwnersAvoided — The group has failed on every online owner. Node n202 is avoided until 2026-11-23T12:01:00Z (Unschedulable). Node n208 is avoided until 2026-11-23T12:02:00Z (Unschedulable). Node n214 is avoided until 2026-11-23T12:04:00Z (Unschedulable). Check the pod's logs and events, and fix the cause. Then create a Relocation with spec.to to start on a node immediately."
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, DELAYED Avoided — Node n202 is avoided until 2026-11-23T12:01:00Z (Unschedulable)."
  n208: "counted, DELAYED Avoided — Node n208 is avoided until 2026-11-23T12:02:00Z (Unschedulable)."
  n214: "counted, DELAYED Avoided — Node n214 is avoided until 2026-11-23T12:04:00Z (Unschedulable)."
not done:
  - "Start: NoEligibleOwner — No owner can take over. Node n202 is avoided until 2026-11-23T12:01:00Z (Unschedulable). Node n208 is avoided until 2026-11-23T12:02:00Z (Unschedulable). Node n214 is avoided until 2026-11-23T12:04:00Z (Unschedulable)."
  - "Start on n202: Avoided — Node n202 is avoided until 2026-11-23T12:01:00Z (Unschedulable)."
  - "Start on n208: Avoided — Node n208 is avoided until 2026-11-23T12:02:00Z (Unschedulable)."
  - "Start on n214: Avoided — Node n214 is avoided until 2026-11-23T12:04:00Z (Unschedulable)."
advice:
  - "Once the cause of the failures is fixed, try n202 again — kubectl quorate move orders-db -n shop --to n202"
  - "Once the cause of the failures is fixed, try n208 again — kubectl quorate move orders-db -n shop --to n208"
  - "Once the cause of the failures is fixed, try n214 again — kubectl quorate move orders-db -n shop --to n214"
look again: 15s
