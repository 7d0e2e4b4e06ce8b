steps:
  - write group record: "Start: n214 under epoch 1 (FirstEligibleOwner)"
    epoch: 1
    owners: "n202, n208, n214"
    claim: held n214 in boot-1 because FirstEligibleOwner
    instances:
      - "db-0 on n214, epoch 1, admitted"
    history:
      - 1 Start to n214 because FirstEligibleOwner
verdict: "YES — 1 of 3 owners online, 1 needed; missing: n202 (Lease silent), n208 (Lease silent)"
active: "nowhere, epoch 0"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: FALSE Starting — db-0 is being let through
  Quorate: "TRUE AtLeastOne — 1 of 3 owners online, 1 needed; missing: n202 (Lease silent), n208 (Lease silent)"
  Active: FALSE Starting — db-0 is being let through
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "missing, IMPOSSIBLE NodeSilent — Lease silent; boot id boot-1"
  n208: "missing, IMPOSSIBLE NodeSilent — Lease silent; boot id boot-1"
  n214: "counted, READY Eligible"
not done:
  - "Start on n202: NodeSilent — Lease silent; boot id boot-1"
  - "Start on n208: NodeSilent — Lease silent; boot id boot-1"
look again: 15s
