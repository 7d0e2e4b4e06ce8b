steps:
  - write group record: "Start: n202 under epoch 1 (FirstEligibleOwner)"
    epoch: 1
    owners: "n202, n208, n214"
    claim: held n202 in boot-1 because FirstEligibleOwner
    instances:
      - "db-0 on n202, epoch 1, admitted"
    history:
      - 1 Start to n202 because FirstEligibleOwner
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "nowhere, epoch 0"
resources:
  - "main: db-0 Waiting"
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
look again: 15s
