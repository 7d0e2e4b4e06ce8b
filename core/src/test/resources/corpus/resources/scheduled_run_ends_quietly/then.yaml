steps:
  - write group record: "ScheduledRun: cron-1 on n202 is proven stopped (evidence: StopProof)."
    epoch: 1
    owners: "n202, n208, n214"
    claim: held n202 in boot-1 because FirstEligibleOwner
    instances:
      - "db-0 on n202, epoch 1, admitted"
      - "cron cron-1 on n202, epoch 1, stopped by StopProof"
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n202, epoch 1"
resources:
  - "main: db-0 Ready"
  - "cron: cron-1 Stopping"
conditions:
  Ready: FALSE EvidenceMissing — cron-1 may still be running on n202 (online).
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: TRUE InstancesReady — db-0 is ready on n202.
  Exclusive: FALSE EvidenceMissing — cron-1 may still be running on n202 (online).
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NoFencing — If n202 failed, an administrator would have to confirm that it is powered off. Create a FencingMethod that selects the node."
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "cron-1 on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
advice:
  - Check which nodes can be fenced — kubectl get fencingmethods -o wide
look again: 15s
