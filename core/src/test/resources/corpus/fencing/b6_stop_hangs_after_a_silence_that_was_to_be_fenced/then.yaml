steps:
  - ask for a fence of n202 in boot-1 for db-0: StopOverdue
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "nowhere, epoch 1"
resources:
  - "main: db-0 Stopping"
conditions:
  Ready: "FALSE FenceNeeded — db-0 may still be running on n202 (online). The pod has not stopped although n202 responds. Check the node's kubelet and volumes, or power off n202. Once the stop is proven, the group starts on n208."
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: "FALSE EvidenceMissing — db-0 may still be running on n202 (online). Once the stop is proven, the group starts on n208."
  Exclusive: FALSE EvidenceMissing — db-0 may still be running on n202 (online).
  Suspended: FALSE Quorate
  Stalled: "TRUE FenceNeeded — db-0 may still be running on n202 (online). The pod has not stopped although n202 responds. Check the node's kubelet and volumes, or power off n202. Once the stop is proven, the group starts on n208."
  ReadyToFailOver: FALSE NotActive — The group starts next on n208.
votes:
  n202: "counted, IMPOSSIBLE Fenced — Node n202 has a fence for its current boot (boot-1). It becomes eligible again after a reboot."
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-0 on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start: EvidenceMissing — There is no proof yet that db-0 on n202 stopped."
  - "Start on n202: Fenced — Node n202 has a fence for its current boot (boot-1). It becomes eligible again after a reboot."
advice:
  - "Repair the kubelet and the volumes of n202, or power it off — kubectl describe node n202"
  - Repair n202 — kubectl describe node n202
look again: 15s
