steps: []
verdict: "YES — 2 of 3 owners online, 2 needed; missing: n202 (Lease silent)"
active: "n202, epoch 1"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: "FALSE NodeSilent — n202 sends no heartbeats; no owner can take over: n202 (Lease silent; boot id boot-1), n208 (the group waits for n202 (failover Never)), n214 (the group waits for n202 (failover Never))"
  Quorate: "TRUE Majority — 2 of 3 owners online, 2 needed; missing: n202 (Lease silent)"
  Active: "FALSE NodeSilent — n202 sends no heartbeats; no owner can take over: n202 (Lease silent; boot id boot-1), n208 (the group waits for n202 (failover Never)), n214 (the group waits for n202 (failover Never))"
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NoMargin — the loss of n208 or n214 would cost the quorum
votes:
  n202: "missing, IMPOSSIBLE NodeSilent — Lease silent; boot id boot-1"
  n208: "counted, IMPOSSIBLE FailoverNever — the group waits for n202 (failover Never)"
  n214: "counted, IMPOSSIBLE FailoverNever — the group waits for n202 (failover Never)"
not done:
  - "Start of main: NodeSilent — n202 is claimed, and nothing is started there: Lease silent"
  - "Failover from n202: NoEligibleOwner — no owner can take over: n202 (Lease silent; boot id boot-1), n208 (the group waits for n202 (failover Never)), n214 (the group waits for n202 (failover Never))"
look again: 15s
