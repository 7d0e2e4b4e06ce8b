steps: []
verdict: "YES — 2 of 3 owners online, 2 needed; missing: n202 (Lease silent)"
active: "n202, epoch 1"
resources:
  - "main: db-0 Starting"
conditions:
  Ready: "FALSE NodeSilent — n202 sends no heartbeats; no owner can take over: n202 (Lease silent; boot id boot-1), n208 (taint a=b:NoSchedule is not tolerated), n214 (cordoned: votes, but is not made active)"
  Quorate: "TRUE Majority — 2 of 3 owners online, 2 needed; missing: n202 (Lease silent)"
  Active: "UNKNOWN NodeSilent — n202 sends no heartbeats; no owner can take over: n202 (Lease silent; boot id boot-1), n208 (taint a=b:NoSchedule is not tolerated), n214 (cordoned: votes, but is not made active)"
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NoMargin — the loss of n208 or n214 would cost the quorum
votes:
  n202: "missing, IMPOSSIBLE NodeSilent — Lease silent; boot id boot-1"
  n208: "counted, DELAYED NotSchedulable — taint a=b:NoSchedule is not tolerated"
  n214: "counted, IMPOSSIBLE Cordoned — cordoned: votes, but is not made active"
not done:
  - "Start of main: NodeSilent — n202 is claimed, and nothing is started there: Lease silent"
  - "Failover from n202: NoEligibleOwner — no owner can take over: n202 (Lease silent; boot id boot-1), n208 (taint a=b:NoSchedule is not tolerated), n214 (cordoned: votes, but is not made active)"
look again: 15s
