steps: []
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "nowhere, epoch 3"
resources:
  - "main: db-0 InDoubt"
conditions:
  Ready: "FALSE FenceNeeded — db-0 may still be started. Its object is gone without proof (finalizer removed?). The node that it was bound to, if any, is unknown: make sure that it runs on none, and take the entry of db-0 out of the group's record."
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: FALSE EvidenceMissing — db-0 may still be started.
  Exclusive: FALSE EvidenceMissing — db-0 may still be started.
  Suspended: FALSE Quorate
  Stalled: "TRUE FenceNeeded — db-0 may still be started. Its object is gone without proof (finalizer removed?). The node that it was bound to, if any, is unknown: make sure that it runs on none, and take the entry of db-0 out of the group's record."
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-0, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start: EvidenceMissing — db-0 is not proven stopped"
  - "Start of main: Waiting — the next pod waits until db-0 is proven stopped"
look again: 15s
