steps:
  - write node record n202: n202 is up
    is: up in boot-1
    groups:
      - shop/orders-db
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "n208, epoch 2"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: TRUE Active — active on n208 under epoch 2
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: "TRUE InstancesReady — db-0 is ready on n208; Failback to n202: n202 does not count as up yet"
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NoFencing — if n208 were lost, only a person could say that it is off: declare a FencingMethod that selects it"
votes:
  n202: "counted, READY Eligible"
  n208: "counted, ACTIVE Claimed"
  n214: "counted, READY Eligible"
not done:
  - "Failback to n202: NotUp — n202 does not count as up yet"
look again: on the next event
