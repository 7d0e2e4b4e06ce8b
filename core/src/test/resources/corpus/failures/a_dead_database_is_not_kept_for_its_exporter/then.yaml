steps:
  - write group record: "Released: The group released its claim on n202 because the application failed too often on n202 (ApplicationFailures)."
    epoch: 2
    owners: "n202, n208, n214"
    claim: released n202 in boot-1 because ApplicationFailures
    instances:
      - "db db-0 on n202, epoch 2, admitted"
      - "exporter exporter-0 on n202, epoch 2, admitted"
    avoided:
      - "n202 until 2026-11-23T12:30:00Z, 3 failures of db since 2026-11-23T11:57:00Z"
    history:
      - 2 Failover from n208 to n202 because ApplicationFailures
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n202, epoch 2"
resources:
  - "db: db-0 Starting"
  - "exporter: exporter-0 Ready"
conditions:
  Ready: "FALSE InstanceNotReady — db-0 on n202 is not ready. The pod stays on this node. To move it, create a Relocation or set spec.failover.notReadyFor."
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: "FALSE InstanceNotReady — db-0 on n202 is not ready. The pod stays on this node. To move it, create a Relocation or set spec.failover.notReadyFor."
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NoFencing — If n202 failed, an administrator would have to confirm that it is powered off. Create a FencingMethod that selects the node."
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
advice:
  - "Find out why db-0 is not ready, and fix the cause — kubectl describe pod db-0 -n shop"
  - Check which nodes can be fenced — kubectl get fencingmethods -o wide
look again: 15s
