steps: []
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "nowhere, epoch 1"
resources:
  - "main: db-0 Stopping"
conditions:
  Ready: "FALSE FenceNeeded — db-0 may still run on n202 (online). The pod has not stopped although n202 responds: check its kubelet and volumes, or switch n202 off."
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: FALSE EvidenceMissing — db-0 may still run on n202 (online).
  Exclusive: FALSE EvidenceMissing — db-0 may still run on n202 (online).
  Suspended: FALSE Quorate
  Stalled: "TRUE FenceNeeded — db-0 may still run on n202 (online). The pod has not stopped although n202 responds: check its kubelet and volumes, or switch n202 off."
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, IMPOSSIBLE OutOfService — carries the taint node.kubernetes.io/out-of-service; remove it once the node serves again"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-0 on n202, settled by StopProof, OutOfService"
not done:
  - "Start: EvidenceMissing — db-0 on n202 is not proven stopped"
  - "Start on n202: OutOfService — carries the taint node.kubernetes.io/out-of-service; remove it once the node serves again"
look again: 15s
