steps: []
verdict: "YES — The group has 2 of 3 owners online and needs 2. Missing: n202 (no heartbeats)."
active: "n202, epoch 1"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: "FALSE NodeSilent — Node n202 sends no heartbeats (Lease renewals). Node n202 was declared down at 2026-11-23T11:59:00Z. No owner can take over. Node n202 sends no heartbeats (Lease renewals). Its boot ID is boot-1. Node n208 is excluded: the failover policy is Never, so the group waits for n202. Node n214 is excluded: the failover policy is Never, so the group waits for n202."
  Quorate: "TRUE Majority — The group has 2 of 3 owners online and needs 2. Missing: n202 (no heartbeats)."
  Active: "FALSE NodeSilent — Node n202 sends no heartbeats (Lease renewals). Node n202 was declared down at 2026-11-23T11:59:00Z. No owner can take over. Node n202 sends no heartbeats (Lease renewals). Its boot ID is boot-1. Node n208 is excluded: the failover policy is Never, so the group waits for n202. Node n214 is excluded: the failover policy is Never, so the group waits for n202."
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NoMargin — The group would lose quorum if n208 or n214 failed.
votes:
  n202: "missing, IMPOSSIBLE NodeSilent — Node n202 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
  n208: "counted, IMPOSSIBLE FailoverNever — Node n208 is excluded: the failover policy is Never, so the group waits for n202."
  n214: "counted, IMPOSSIBLE FailoverNever — Node n214 is excluded: the failover policy is Never, so the group waits for n202."
not done:
  - "Start of main: NodeSilent — The group has claimed n202 but cannot start a pod there. Node n202 sends no heartbeats (Lease renewals)."
  - "Failover from n202: NoEligibleOwner — No owner can take over. Node n202 sends no heartbeats (Lease renewals). Its boot ID is boot-1. Node n208 is excluded: the failover policy is Never, so the group waits for n202. Node n214 is excluded: the failover policy is Never, so the group waits for n202."
advice:
  - Repair n202 — kubectl describe node n202
look again: 15s
