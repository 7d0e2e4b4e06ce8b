steps:
  - write group record: "Deletion: db-0 on n202 is deleted, and not proven stopped yet"
    epoch: 1
    owners: "n202, n208, n214"
    claim: released n202 in boot-1 because NodeSilent
    instances:
      - "db-0 on n202, epoch 1, stopping in boot-1"
verdict: "YES — 2 of 3 owners online, 2 needed; missing: n202 (Lease silent)"
active: "nowhere, epoch 1"
resources:
  - "main: db-0 InDoubt"
conditions:
  Ready: FALSE EvidenceMissing — db-0 may still run on n202 (Lease silent).
  Quorate: "TRUE Majority — 2 of 3 owners online, 2 needed; missing: n202 (Lease silent)"
  Active: FALSE EvidenceMissing — db-0 may still run on n202 (Lease silent).
  Exclusive: FALSE EvidenceMissing — db-0 may still run on n202 (Lease silent).
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "missing, IMPOSSIBLE NodeSilent — Lease silent; boot id boot-1"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-0 on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start: EvidenceMissing — db-0 on n202 is not proven stopped"
  - "Start of main: Waiting — the next pod waits until db-0 on n202 is proven stopped"
  - "Start on n202: NodeSilent — Lease silent; boot id boot-1"
look again: 15s
