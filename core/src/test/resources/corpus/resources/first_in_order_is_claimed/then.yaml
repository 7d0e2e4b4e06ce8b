steps:
  - write group record: "Start: n202 under epoch 1 (FirstEligibleOwner)"
    epoch: 1
    owners: "n202, n208, n214"
    claim: held n202 in boot-1 because FirstEligibleOwner
    instances:
      - "db db-0 on n202, epoch 1, admitted"
    history:
      - 1 Start to n202 because FirstEligibleOwner
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "nowhere, epoch 0"
resources:
  - "db: db-0 Waiting"
  - "cache: cache-0 Waiting — cache starts after db"
  - "web: web-0 Waiting — web starts after db, cache"
conditions:
  Ready: FALSE Starting — db-0 is being let through
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: FALSE Starting — db-0 is being let through
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start of cache: WaitsForResource — cache starts after db"
  - "Start of web: WaitsForResource — web starts after db, cache"
look again: 15s
