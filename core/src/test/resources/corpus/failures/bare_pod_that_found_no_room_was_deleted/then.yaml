steps:
  - write group record: "Released: the claim on n202 ends, Unschedulable; db-0 on n202 has stopped (NeverBound)"
    epoch: 1
    owners: "n202, n208, n214"
    claim: released n202 in boot-1 because Unschedulable
    instances:
      - "db-0 on n202, epoch 1, stopped by NeverBound"
    avoided:
      - "n202 until 2026-11-23T12:05:00Z, Unschedulable: 0/9 nodes are available: Insufficient memory"
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "n202, epoch 1"
resources:
  - "main: db-0 Stopping — 0/9 nodes are available: Insufficient memory"
conditions:
  Ready: FALSE Stopping — db-0 on n202 is being stopped
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: FALSE Stopping — db-0 on n202 is being stopped
  Exclusive: FALSE EvidenceMissing — db-0 may still run on n202 (online).
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NoController — if n202 were lost, the group could not start: no controller would recreate the pod: run it under a StatefulSet, Deployment or Job"
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-0 on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Move (Unschedulable): NoController — no controller would recreate the pod: run it under a StatefulSet, Deployment or Job"
look again: 15s
