steps: []
verdict: "YES — 2 of 3 owners online, 2 needed; missing: n202 (not Ready)"
active: "n202, epoch 1"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: TRUE Active — active on n202 under epoch 1
  Quorate: "TRUE Majority — 2 of 3 owners online, 2 needed; missing: n202 (not Ready)"
  Active: "TRUE InstancesReady — db-0 is ready on n202; Failover from n202: starts after group shop/ledger, which does not exist; create it, or take the constraint out"
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NoMargin — the loss of n208 or n214 would cost the quorum
votes:
  n202: "missing, IMPOSSIBLE NotReady — not Ready; boot id boot-1"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Failover from n202: WaitsForGroup — starts after group shop/ledger, which does not exist; create it, or take the constraint out"
look again: on the next event
