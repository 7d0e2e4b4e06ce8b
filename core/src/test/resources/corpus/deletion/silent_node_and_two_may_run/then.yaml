steps:
  - write group record: "GroupDeleted: claim released"
    epoch: 3
    owners: "n202, n208, n214"
    claim: released n202 in boot-1 because GroupDeleted
verdict: "YES — 2 of 3 owners online, 2 needed; missing: n202 (Lease silent)"
active: "nowhere, epoch 3"
resources:
  - "main: db-0 InDoubt"
conditions:
  Ready: "FALSE FenceNeeded — db-0 may still run on n202 (Lease silent). If n202 comes back, it keeps running there. To give it up: kubectl -n shop delete pod db-0 --wait=false."
  Quorate: "TRUE Majority — 2 of 3 owners online, 2 needed; missing: n202 (Lease silent)"
  Active: FALSE Deleting — the group is being deleted; what runs keeps running without it
  Exclusive: FALSE EvidenceMissing — db-0 may still run on n202 (Lease silent).
  Suspended: FALSE Deleting — the group is being deleted; what runs keeps running without it
  Stalled: "TRUE FenceNeeded — db-0 may still run on n202 (Lease silent). If n202 comes back, it keeps running there. To give it up: kubectl -n shop delete pod db-0 --wait=false."
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "missing, IMPOSSIBLE NodeSilent — Lease silent; boot id boot-1"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-0 on n202, settled by StopProof, Unfenced"
not done:
  - "Start: Deleting — the group is being deleted"
  - "Start on n202: NodeSilent — Lease silent; boot id boot-1"
look again: 15s
