steps: []
verdict: "YES — 2 of 3 owners online, 2 needed; missing: n202 (not Ready)"
active: "n202, epoch 1"
resources:
  - "main: db-0 Starting"
conditions:
  Ready: "FALSE InstanceNotReady — db-0 on n202 is not ready; n202 is not Ready, and is not left: starts after group shop/ledger, which is not active and ready"
  Quorate: "TRUE Majority — 2 of 3 owners online, 2 needed; missing: n202 (not Ready)"
  Active: "FALSE InstanceNotReady — db-0 on n202 is not ready; n202 is not Ready, and is not left: starts after group shop/ledger, which is not active and ready"
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NoMargin — the loss of n208 or n214 would cost the quorum
votes:
  n202: "missing, IMPOSSIBLE NotReady — not Ready; boot id boot-1"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Failover from n202: WaitsForGroup — starts after group shop/ledger, which is not active and ready"
look again: 15s
