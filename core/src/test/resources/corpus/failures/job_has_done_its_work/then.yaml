steps:
  - delete db-0: "Ended: its containers have ended; its controller recreates it, unless its work is done"
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "n202, epoch 1"
resources:
  - "main: db-0 Starting"
conditions:
  Ready: FALSE InstanceNotReady — db-0 on n202 is not ready
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: FALSE InstanceNotReady — db-0 on n202 is not ready
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NoFencing — if n202 were lost, only a person could say that it is off: declare a FencingMethod that selects it"
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
look again: 15s
