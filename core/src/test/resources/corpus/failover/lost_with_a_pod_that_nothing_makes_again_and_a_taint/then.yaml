steps: []
verdict: "YES — 2 of 3 owners online, 2 needed; missing: n202 (Lease silent)"
active: "n202, epoch 1"
resources:
  - "main: db-0 InDoubt"
conditions:
  Ready: "FALSE NoController — n202 is lost, and the group cannot start elsewhere: no controller would recreate the pod: run it under a StatefulSet, Deployment or Job"
  Quorate: "TRUE Majority — 2 of 3 owners online, 2 needed; missing: n202 (Lease silent)"
  Active: "UNKNOWN NodeSilent — n202 sends no heartbeats; no controller would recreate the pod: run it under a StatefulSet, Deployment or Job"
  Exclusive: FALSE EvidenceMissing — db-0 may still run on n202 (Lease silent).
  Suspended: FALSE Quorate
  Stalled: "TRUE NoController — n202 is lost, and the group cannot start elsewhere: no controller would recreate the pod: run it under a StatefulSet, Deployment or Job"
  ReadyToFailOver: FALSE NoMargin — the loss of n208 or n214 would cost the quorum
votes:
  n202: "missing, IMPOSSIBLE NodeSilent — Lease silent; boot id boot-1"
  n208: "counted, DELAYED NotSchedulable — taint a=b:NoSchedule is not tolerated"
  n214: "counted, IMPOSSIBLE Cordoned — cordoned: votes, but is not made active"
in doubt:
  - "db-0 on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Failover from n202: NoController — no controller would recreate the pod: run it under a StatefulSet, Deployment or Job"
look again: 15s
