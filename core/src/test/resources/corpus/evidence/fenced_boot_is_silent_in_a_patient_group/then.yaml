steps:
  - write group record: "Evidence: db-0 on n202 has stopped (NodeFenced)"
    epoch: 1
    owners: "n202, n208, n214"
    claim: released n202 in boot-1 because Relocation
    instances:
      - "db-0 on n202, epoch 1, stopped by NodeFenced of fence-n202"
verdict: "YES — 2 of 3 owners online, 2 needed; missing: n202 (not Ready, for less than the grace period)"
active: "nowhere, epoch 1"
resources:
  - "main: db-0 InDoubt"
conditions:
  Ready: "FALSE EvidenceMissing — db-0 may still run on n202 (not Ready, for less than the grace period)."
  Quorate: "TRUE Majority — 2 of 3 owners online, 2 needed; missing: n202 (not Ready, for less than the grace period)"
  Active: "FALSE EvidenceMissing — db-0 may still run on n202 (not Ready, for less than the grace period)."
  Exclusive: "FALSE EvidenceMissing — db-0 may still run on n202 (not Ready, for less than the grace period)."
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "missing, IMPOSSIBLE NotReady — not Ready, for less than the grace period; boot id boot-1"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-0 on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start: EvidenceMissing — db-0 on n202 is not proven stopped"
  - "Start on n202: NotReady — not Ready, for less than the grace period; boot id boot-1"
look again: 15s
