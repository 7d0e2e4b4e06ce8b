steps: []
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "n206, epoch 1"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: TRUE Active — active on n206 under epoch 1
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: TRUE InstancesReady — db-0 is ready on n206
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NoFencing — if n206 were lost, only a person could say that it is off: declare a FencingMethod that selects it"
votes:
  n206: "counted, ACTIVE Claimed"
  n212: "counted, READY Eligible"
  n218: "counted, READY Eligible"
look again: on the next event
