steps: []
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "n208, epoch 2"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: "FALSE InvalidWindow — spec.failback.window.schedule \"at night\" is no cron schedule: write five fields like 0 2 * * 6"
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: "TRUE InstancesReady — db-0 is ready on n208; Failback to n202: spec.failback.window.schedule \"at night\" is no cron schedule: write five fields like 0 2 * * 6"
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: "TRUE InvalidWindow — spec.failback.window.schedule \"at night\" is no cron schedule: write five fields like 0 2 * * 6"
  ReadyToFailOver: "FALSE NoFencing — if n208 were lost, only a person could say that it is off: declare a FencingMethod that selects it"
votes:
  n202: "counted, READY Eligible"
  n208: "counted, ACTIVE Claimed"
  n214: "counted, READY Eligible"
not done:
  - "Failback to n202: WindowUnknown — spec.failback.window.schedule \"at night\" is no cron schedule: write five fields like 0 2 * * 6"
look again: 15s
