steps:
  - write group record: "Rebuilt: the group record says epoch 2, and there has been epoch 7"
    epoch: 8
    owners: "n202, n208, n214"
    claim: held n208 in boot-1 because Rebuilt
    instances:
      - "db-0 on n208, epoch 8, admitted"
    history:
      - 8 Rebuild to n208 because Rebuilt
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "n208, epoch 7"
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
not done:
  - "Failback to n202: FailbackNever — spec.failback.policy is Never"
look again: on the next event
