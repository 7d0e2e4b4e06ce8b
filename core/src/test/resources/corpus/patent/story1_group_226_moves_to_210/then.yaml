steps:
  - write group record: "Failover: n210 under epoch 2 (NodeSilent)"
    epoch: 2
    owners: "n208, n210, n212"
    claim: held n210 in boot-1 because NodeSilent
    instances:
      - "db-0/b on n210, epoch 2, admitted"
    history:
      - "2 Failover from n208 to n210 because NodeSilent, proven by OutOfService"
verdict: "YES — 2 of 3 owners online, 2 needed; missing: n208 (Lease silent)"
active: "nowhere, epoch 1"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: FALSE Starting — db-0 is being let through
  Quorate: "TRUE Majority — 2 of 3 owners online, 2 needed; missing: n208 (Lease silent)"
  Active: FALSE Starting — db-0 is being let through
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n208: "missing, IMPOSSIBLE NodeSilent — Lease silent; boot id boot-1"
  n210: "counted, READY Eligible"
  n212: "counted, READY Eligible"
not done:
  - "Start on n208: NodeSilent — Lease silent; boot id boot-1"
look again: 15s
