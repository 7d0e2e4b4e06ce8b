steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n214, epoch 3"
resources:
  - "main: db-0 Starting — 0/9 nodes are available: Insufficient memory"
conditions:
  Ready: "FALSE AllOwnersAvoided — The group has failed on every online owner. Node n202 is avoided until 2026-11-23T12:04:00Z (Unschedulable: Too many pods). Node n208 is avoided until 2026-11-23T12:04:00Z (Unschedulable: Too many pods). It did not start successfully on n214 (0/9 nodes are available: Insufficient memory). Fix the cause, or add an owner that can run the pod. Then create a Relocation with spec.to to start on a node immediately."
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: "FALSE Starting — db-0 is starting on n214 (0/9 nodes are available: Insufficient memory). The group is not moved. No owner can take over. Node n202 is avoided until 2026-11-23T12:04:00Z (Unschedulable: Too many pods). Node n208 is avoided until 2026-11-23T12:04:00Z (Unschedulable: Too many pods)."
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: "TRUE AllOwnersAvoided — The group has failed on every online owner. Node n202 is avoided until 2026-11-23T12:04:00Z (Unschedulable: Too many pods). Node n208 is avoided until 2026-11-23T12:04:00Z (Unschedulable: Too many pods). It did not start successfully on n214 (0/9 nodes are available: Insufficient memory). Fix the cause, or add an owner that can run the pod. Then create a Relocation with spec.to to start on a node immediately."
  ReadyToFailOver: "FALSE NoSuccessor — If n214 failed, no other owner could take over. Node n202 is avoided until 2026-11-23T12:04:00Z (Unschedulable: Too many pods). Node n208 is avoided until 2026-11-23T12:04:00Z (Unschedulable: Too many pods)."
votes:
  n202: "counted, DELAYED Avoided — Node n202 is avoided until 2026-11-23T12:04:00Z (Unschedulable: Too many pods)."
  n208: "counted, DELAYED Avoided — Node n208 is avoided until 2026-11-23T12:04:00Z (Unschedulable: Too many pods)."
  n214: "counted, ACTIVE Claimed"
not done:
  - "Start on n202: Avoided — Node n202 is avoided until 2026-11-23T12:04:00Z (Unschedulable: Too many pods)."
  - "Start on n208: Avoided — Node n208 is avoided until 2026-11-23T12:04:00Z (Unschedulable: Too many pods)."
  - "Move (Unschedulable): NoEligibleOwner — No owner can take over. Node n202 is avoided until 2026-11-23T12:04:00Z (Unschedulable: Too many pods). Node n208 is avoided until 2026-11-23T12:04:00Z (Unschedulable: Too many pods)."
advice:
  - "Find out why db-0 is not ready, and fix the cause — kubectl describe pod db-0 -n shop"
  - "Once the cause of the failures is fixed, try n202 again — kubectl quorate move orders-db -n shop --to n202"
  - "Once the cause of the failures is fixed, try n208 again — kubectl quorate move orders-db -n shop --to n208"
look again: 15s
