steps: []
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "n202, epoch 1"
resources:
  - "main: db-0 Stopping"
conditions:
  Ready: "FALSE FenceNeeded — db-0 may still run on n202 (online). Its status says that it has ended, and none of the chart's operator.kubeletManagers wrote that: name there who did (kubectl -n shop get pod db-0 -o yaml --show-managed-fields)."
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: FALSE Stopping — db-0 on n202 is being stopped
  Exclusive: FALSE EvidenceMissing — db-0 may still run on n202 (online).
  Suspended: FALSE Quorate
  Stalled: "TRUE FenceNeeded — db-0 may still run on n202 (online). Its status says that it has ended, and none of the chart's operator.kubeletManagers wrote that: name there who did (kubectl -n shop get pod db-0 -o yaml --show-managed-fields)."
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
