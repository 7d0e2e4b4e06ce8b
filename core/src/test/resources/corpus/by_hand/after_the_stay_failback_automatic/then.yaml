steps:
  - write group record: "Released: the claim on n208 ends, Failback"
    epoch: 2
    owners: "n202, n208, n214"
    claim: released n208 in boot-1 because Failback
    instances:
      - "db-0 on n208, epoch 2, admitted"
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "n208, epoch 2"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: TRUE Active — active on n208 under epoch 2
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: TRUE InstancesReady — db-0 is ready on n208
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NoFencing — if n208 were lost, only a person could say that it is off: declare a FencingMethod that selects it"
votes:
  n202: "counted, READY Eligible"
  n208: "counted, ACTIVE Claimed"
  n214: "counted, READY Eligible"
relocations:
  - maintenance EXPIRED — ended at 2026-11-23T11:55:00Z
look again: on the next event
