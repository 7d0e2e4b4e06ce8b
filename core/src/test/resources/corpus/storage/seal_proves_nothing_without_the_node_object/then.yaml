steps: []
verdict: "YES — The group has 2 of 3 owners online and needs 2. Missing: n202 (no Node object)."
active: "nowhere, epoch 1"
resources:
  - "main: db-0 InDoubt"
conditions:
  Ready: "FALSE FenceNeeded — db-0 may still be running on n202 (no Node object). Node n202 was declared down at 2026-11-23T11:59:00Z. There is no Node object n202 any more. Make sure that the machine is powered off, then run `kubectl quorate confirm-stopped n202 --boot-id boot-1`. If that machine comes back under the same name, its kubelet reports that the pod has stopped. If a Node is deleted only after its machine is off, as in a cloud, add NodeDeleted to spec.fencing.evidence. That list replaces the default, which kubectl explain rg.spec.fencing.evidence shows. A FencingMethod without a nodeSelector can also fence a deleted node. Once the stop is proven, the group starts on n208."
  Quorate: "TRUE Majority — The group has 2 of 3 owners online and needs 2. Missing: n202 (no Node object)."
  Active: "FALSE EvidenceMissing — db-0 may still be running on n202 (no Node object). Node n202 was declared down at 2026-11-23T11:59:00Z. Once the stop is proven, the group starts on n208."
  Exclusive: FALSE EvidenceMissing — db-0 may still be running on n202 (no Node object).
  Suspended: FALSE Quorate
  Stalled: "TRUE FenceNeeded — db-0 may still be running on n202 (no Node object). Node n202 was declared down at 2026-11-23T11:59:00Z. There is no Node object n202 any more. Make sure that the machine is powered off, then run `kubectl quorate confirm-stopped n202 --boot-id boot-1`. If that machine comes back under the same name, its kubelet reports that the pod has stopped. If a Node is deleted only after its machine is off, as in a cloud, add NodeDeleted to spec.fencing.evidence. That list replaces the default, which kubectl explain rg.spec.fencing.evidence shows. A FencingMethod without a nodeSelector can also fence a deleted node. Once the stop is proven, the group starts on n208."
  ReadyToFailOver: FALSE NotActive — The group starts next on n208.
votes:
  n202: "missing, IMPOSSIBLE NodeMissing — Node n202 does not exist."
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-0 on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start: EvidenceMissing — There is no proof yet that db-0 on n202 stopped."
  - "Start on n202: NodeMissing — Node n202 does not exist."
advice:
  - Only after you have verified that n202 is powered off — kubectl quorate confirm-stopped n202 --boot-id boot-1
  - Bring the machine back under the name n202 — kubectl get node n202
  - "If a Node is deleted only after its machine is off, as in a cloud, add NodeDeleted to spec.fencing.evidence. That list replaces the default, which kubectl explain rg.spec.fencing.evidence shows — kubectl edit rg orders-db -n shop"
  - Replace n202 with a node that exists — kubectl edit rg orders-db -n shop
look again: 15s
