steps:
  - write group record: "Released: The group released its claim on n202 because a pod did not become ready in time on n202 (StartTimeout)."
    epoch: 1
    owners: "n202, n208, n214"
    claim: released n202 in boot-1 because StartTimeout
    instances:
      - "db-0/0 on n202, epoch 1, stopped by StopProof"
      - "db-0/1 on n202, epoch 1, stopped by StopProof"
      - "db-0/2 on n202, epoch 1, stopped by StopProof"
      - "db-0/3 on n202, epoch 1, stopped by StopProof"
      - "db-0/4 on n202, epoch 1, stopped by StopProof"
    avoided:
      - "n202 until 2026-11-23T12:05:00Z, StartTimeout: db-0 was not ready in any of several short-lived attempts"
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n202, epoch 1"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: FALSE Starting — db-0 is being released from the scheduling gate.
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: FALSE Starting — db-0 is being released from the scheduling gate.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NoFencing — If n202 failed, an administrator would have to confirm that it is powered off. Create a FencingMethod that selects the node."
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
advice:
  - Check which nodes can be fenced — kubectl get fencingmethods -o wide
look again: 15s
