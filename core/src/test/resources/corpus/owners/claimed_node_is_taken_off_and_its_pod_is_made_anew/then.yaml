steps:
  - write group record: "Released: the claim on n202 ends, OwnerRemoved"
    epoch: 1
    owners: "n208, n214"
    claim: released n202 in boot-1 because OwnerRemoved
    instances:
      - "db-0 on n202, epoch 1, admitted"
verdict: "YES — 2 of 2 owners online, 2 needed"
active: "n202, epoch 1"
resources:
  - "main: db-0 Starting"
conditions:
  Ready: "FALSE OwnerRemoved — n202 is claimed, and nothing is started there: it is no owner any more"
  Quorate: "TRUE Majority — 2 of 2 owners online, 2 needed"
  Active: "FALSE OwnerRemoved — n202 is claimed, and nothing is started there: it is no owner any more"
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NoMargin — the loss of n208 or n214 would cost the quorum
votes:
  n208: "counted, IMPOSSIBLE Cordoned — cordoned: votes, but is not made active"
  n214: "counted, IMPOSSIBLE Cordoned — cordoned: votes, but is not made active"
not done:
  - "Start of main: OwnerRemoved — n202 is claimed, and nothing is started there: it is no owner any more"
  - "Start on n208: Cordoned — cordoned: votes, but is not made active"
  - "Start on n214: Cordoned — cordoned: votes, but is not made active"
look again: 15s
