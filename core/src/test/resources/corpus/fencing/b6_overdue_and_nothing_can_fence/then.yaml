steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "nowhere, epoch 1"
resources:
  - "main: db-0 Stopping"
conditions:
  Ready: "FALSE FenceNeeded — db-0 may still be running on n202 (online). The pod has not stopped although n202 responds. Check the node's kubelet and volumes, or power off n202. Once the stop is proven, the group starts on n202."
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: "FALSE EvidenceMissing — db-0 may still be running on n202 (online). Once the stop is proven, the group starts on n202."
  Exclusive: FALSE EvidenceMissing — db-0 may still be running on n202 (online).
  Suspended: FALSE Quorate
  Stalled: "TRUE FenceNeeded — db-0 may still be running on n202 (online). The pod has not stopped although n202 responds. Check the node's kubelet and volumes, or power off n202. Once the stop is proven, the group starts on n202."
  ReadyToFailOver: FALSE NotActive — The group starts next on n202.
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-0 on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start: EvidenceMissing — There is no proof yet that db-0 on n202 stopped."
advice:
  - "Repair the kubelet and the volumes of n202, or power it off — kubectl describe node n202"
look again: 15s
