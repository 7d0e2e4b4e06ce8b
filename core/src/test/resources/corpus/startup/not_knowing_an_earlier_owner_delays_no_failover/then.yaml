steps:
  - write group record: "Failover: n214 under epoch 2 (NodeSilent)"
    epoch: 2
    owners: "n208, n202, n214, n220, n226"
    claim: held n214 in boot-1 because NodeSilent
    instances:
      - "db-0/2 on n214, epoch 2, admitted"
    history:
      - "2 Failover from n202 to n214 because NodeSilent, proven by OutOfService"
verdict: "YES — 3 of 5 owners online, 3 needed; missing: n208 (no Lease renewal seen yet), n202 (Lease silent)"
active: "nowhere, epoch 1"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: FALSE Starting — db-0 is being let through
  Quorate: "TRUE Majority — 3 of 5 owners online, 3 needed; missing: n208 (no Lease renewal seen yet), n202 (Lease silent)"
  Active: FALSE Starting — db-0 is being let through
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n208: "missing, IMPOSSIBLE Unproven — no Lease renewal seen yet; boot id boot-1"
  n202: "missing, IMPOSSIBLE NodeSilent — Lease silent; boot id boot-1"
  n214: "counted, READY Eligible"
  n220: "counted, READY Eligible"
  n226: "counted, READY Eligible"
not done:
  - "Start on n208: Unproven — no Lease renewal seen yet; boot id boot-1"
  - "Start on n202: NodeSilent — Lease silent; boot id boot-1"
look again: 15s
