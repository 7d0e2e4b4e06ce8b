steps: []
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "n204, epoch 1"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: TRUE Active — active on n204 under epoch 1
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: TRUE InstancesReady — db-0 is ready on n204
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NoFencing — if n204 were lost, only a person could say that it is off: declare a FencingMethod that selects it"
votes:
  n204: "counted, ACTIVE Claimed"
  n210: "counted, READY Eligible"
  n216: "counted, READY Eligible"
look again: on the next event
