steps:
  - write group record: "Admitted: db-0 on n202"
    epoch: 1
    owners: "n202, n208, n214"
    claim: held n202 in boot-1 because FirstEligibleOwner
    instances:
      - "db-0 on n202, epoch 1, admitted"
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "n202, epoch 1"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: "FALSE Starting — db-0 is being let through; db-1 waits at the gate: StatefulSet db removes it once db-0 is ready"
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: "FALSE Starting — db-0 is being let through; db-1 waits at the gate: StatefulSet db removes it once db-0 is ready"
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NoFencing — if n202 were lost, only a person could say that it is off: declare a FencingMethod that selects it"
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
look again: 15s
