steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n208, epoch 2"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: "FALSE InvalidWindow — spec.failback.window.schedule \"at night\" is no cron schedule: write five fields like 0 2 * * 6"
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: "TRUE InstancesReady — db-0 is ready on n208. Failback to n202 is on hold. spec.failback.window.schedule \"at night\" is no cron schedule: write five fields like 0 2 * * 6"
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: "TRUE InvalidWindow — spec.failback.window.schedule \"at night\" is no cron schedule: write five fields like 0 2 * * 6"
  ReadyToFailOver: "FALSE NoFencing — If n208 failed, an administrator would have to confirm that it is powered off. Create a FencingMethod that selects the node."
votes:
  n202: "counted, READY Eligible"
  n208: "counted, ACTIVE Claimed"
  n214: "counted, READY Eligible"
not done:
  - "Failback to n202: WindowUnknown — spec.failback.window.schedule \"at night\" is no cron schedule: write five fields like 0 2 * * 6"
advice:
  - Correct spec.failback.window — kubectl edit rg orders-db -n shop
  - Check which nodes can be fenced — kubectl get fencingmethods -o wide
look again: 15s
