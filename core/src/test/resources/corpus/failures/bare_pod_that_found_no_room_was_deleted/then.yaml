steps:
  - write group record: "Released: The group released its claim on n202 because a pod could not be scheduled on n202 (Unschedulable). db-0 on n202 is proven stopped (evidence: NeverBound)."
    epoch: 1
    owners: "n202, n208, n214"
    claim: released n202 in boot-1 because Unschedulable
    instances:
      - "db-0 on n202, epoch 1, stopped by NeverBound"
    avoided:
      - "n202 until 2026-11-23T12:05:00Z, Unschedulable: 0/9 nodes are available: Insufficient memory"
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n202, epoch 1"
resources:
  - "main: db-0 Stopping — 0/9 nodes are available: Insufficient memory"
conditions:
  Ready: FALSE Stopping — db-0 on n202 is being stopped.
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: FALSE Stopping — db-0 on n202 is being stopped.
  Exclusive: FALSE EvidenceMissing — db-0 may still be running on n202 (online).
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NoController — If n202 failed, the group could not start elsewhere. No controller would recreate the pod. Run it under a StatefulSet, Deployment or Job."
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-0 on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Move (Unschedulable): NoController — No controller would recreate the pod. Run it under a StatefulSet, Deployment or Job."
look again: 15s
