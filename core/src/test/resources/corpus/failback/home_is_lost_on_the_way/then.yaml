steps:
  - write group record: "Start: n208 under epoch 3 (Failback)"
    epoch: 3
    owners: "n202, n208, n214"
    claim: held n208 in boot-1 because Failback
    instances:
      - "db-0/b on n208, epoch 3, admitted"
    history:
      - "3 Start from n208 to n208 because Failback, proven by StopProof"
verdict: "YES — 2 of 3 owners online, 2 needed; missing: n202 (Lease silent)"
active: "nowhere, epoch 2"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: FALSE Starting — db-0 is being let through
  Quorate: "TRUE Majority — 2 of 3 owners online, 2 needed; missing: n202 (Lease silent)"
  Active: FALSE Starting — db-0 is being let through
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "missing, IMPOSSIBLE NodeSilent — Lease silent; boot id boot-1"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start on n202: NodeSilent — Lease silent; boot id boot-1"
look again: 15s
