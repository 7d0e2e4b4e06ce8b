steps:
  - write group record: "Released: the claim on n299 ends, OwnerRemoved"
    epoch: 3
    owners: "n202, n208, n214"
    claim: released n299 in boot-1 because OwnerRemoved
    instances:
      - "db-0 on n299, epoch 3, admitted"
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "n299, epoch 3"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: TRUE Active — active on n299 under epoch 3
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: TRUE InstancesReady — db-0 is ready on n299
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NoFencing — if n299 were lost, only a person could say that it is off: declare a FencingMethod that selects it"
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
look again: on the next event
