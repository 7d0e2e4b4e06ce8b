steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n202, epoch 1"
resources:
  - "main: db-0 Starting"
conditions:
  Ready: FALSE Waiting — db-0 waits until the agent on n202 has armed the node's watchdog.
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: FALSE Waiting — db-0 waits until the agent on n202 has armed the node's watchdog.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NoFencing — If n202 failed, an administrator would have to confirm that it is powered off. Create a FencingMethod that selects the node. Or fix what keeps the watchdog of n202 from protecting the volumes: its agent has not reported yet. Or add SelfFenced to spec.fencing.evidence, if delayed writes from the old node cannot harm your data. They are possible because volume data has the access mode ReadWriteMany."
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start of main: Waiting — db-0 waits until the agent on n202 has armed the node's watchdog."
advice:
  - Check which nodes can be fenced — kubectl get fencingmethods -o wide
look again: 15s
