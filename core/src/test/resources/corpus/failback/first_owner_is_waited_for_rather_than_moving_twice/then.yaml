steps: []
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "n214, epoch 3"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: TRUE Active — active on n214 under epoch 3
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: "TRUE InstancesReady — db-0 is ready on n214; Failback to n202: n202 has to be up until 2026-11-23T12:01:00Z"
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NoFencing — if n214 were lost, only a person could say that it is off: declare a FencingMethod that selects it"
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "counted, ACTIVE Claimed"
not done:
  - "Failback to n202: Soaking — n202 has to be up until 2026-11-23T12:01:00Z"
look again: 60s
