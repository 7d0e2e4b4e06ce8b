steps:
  - write group record: "Released: The group released its claim on n202 because a pod did not become ready in time on n202 (StartTimeout)."
    epoch: 1
    owners: "n202, n208, n214"
    claim: released n202 in boot-1 because StartTimeout
    instances:
      - "db db-0 on n202, epoch 1, admitted"
      - "exporter exporter-0 on n202, epoch 1, admitted"
    avoided:
      - "n202 until 2026-11-23T12:05:00Z, StartTimeout: exporter-0 was not ready in time, FailedMount of volume metrics"
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n202, epoch 1"
resources:
  - "db: db-0 Ready"
  - "exporter: exporter-0 Starting — FailedMount of volume metrics"
conditions:
  Ready: FALSE Starting — exporter-0 is starting on n202 (FailedMount of volume metrics).
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: FALSE Starting — exporter-0 is starting on n202 (FailedMount of volume metrics).
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NoFencing — If n202 failed, an administrator would have to confirm that it is powered off. Create a FencingMethod that selects the node."
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
advice:
  - "Find out why exporter-0 is not ready, and fix the cause — kubectl describe pod exporter-0 -n shop"
  - Check which nodes can be fenced — kubectl get fencingmethods -o wide
look again: 15s
