steps: []
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "n202, epoch 1"
resources:
  - "main: db-0 InDoubt"
conditions:
  Ready: "FALSE FenceNeeded — db-0 may still run on n202 (online). Its object is gone without proof (finalizer removed?). Switch n202 off, make sure that it is off, then: kubectl taint node n202 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute, or: kubectl quorate confirm-stopped n202 --boot-id boot-1"
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: FALSE EvidenceMissing — db-0 may still run on n202 (online).
  Exclusive: FALSE EvidenceMissing — db-0 may still run on n202 (online).
  Suspended: FALSE Quorate
  Stalled: "TRUE FenceNeeded — db-0 may still run on n202 (online). Its object is gone without proof (finalizer removed?). Switch n202 off, make sure that it is off, then: kubectl taint node n202 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute, or: kubectl quorate confirm-stopped n202 --boot-id boot-1"
  ReadyToFailOver: "TRUE SuccessorReady — next: n208, once n202 is fenced"
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-0 on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start of main: Waiting — the next pod waits until db-0 on n202 is proven stopped"
look again: 15s
