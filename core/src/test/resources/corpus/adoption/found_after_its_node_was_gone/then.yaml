steps:
  - write group record: "Located: The group's record now has the current node and boot of db-0 on n208."
    epoch: 0
    owners: "n202, n208, n214"
    claim: none
    instances:
      - "db-0 on n208, found, stopping in "
verdict: "YES — The group has 2 of 3 owners online and needs 2. Missing: n208 (no Node object)."
active: "nowhere, epoch 0"
resources:
  - "main: db-0 InDoubt"
conditions:
  Ready: "FALSE FenceNeeded — db-0 may still be running on n208 (no Node object). Node n208 was declared down at 2026-11-23T11:59:00Z. There is no Node object n208 any more. Make sure that the machine is powered off, then run `kubectl quorate confirm-stopped n208 --boot-id boot-1`. If that machine comes back under the same name, its kubelet reports that the pod has stopped. If a Node is deleted only after its machine is off, as in a cloud, add NodeDeleted to spec.fencing.evidence. That list replaces the default, which kubectl explain rg.spec.fencing.evidence shows. A FencingMethod without a nodeSelector can also fence a deleted node. Once the stop is proven, the group starts on n202."
  Quorate: "TRUE Majority — The group has 2 of 3 owners online and needs 2. Missing: n208 (no Node object)."
  Active: "FALSE NotGated — Nothing is started alongside db-0 on n208, which never passed the scheduling gate."
  Exclusive: "FALSE NotGated — db-0 on n208 never passed the scheduling gate. The deletion has begun, but the stop is not proven yet."
  Suspended: FALSE Quorate
  Stalled: "TRUE FenceNeeded — db-0 may still be running on n208 (no Node object). Node n208 was declared down at 2026-11-23T11:59:00Z. There is no Node object n208 any more. Make sure that the machine is powered off, then run `kubectl quorate confirm-stopped n208 --boot-id boot-1`. If that machine comes back under the same name, its kubelet reports that the pod has stopped. If a Node is deleted only after its machine is off, as in a cloud, add NodeDeleted to spec.fencing.evidence. That list replaces the default, which kubectl explain rg.spec.fencing.evidence shows. A FencingMethod without a nodeSelector can also fence a deleted node. Once the stop is proven, the group starts on n202."
  ReadyToFailOver: FALSE NotActive — The group starts next on n202.
votes:
  n202: "counted, READY Eligible"
  n208: "missing, IMPOSSIBLE NodeMissing — Node n208 does not exist."
  n214: "counted, READY Eligible"
in doubt:
  - "db-0 on n208, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start: NotGated — Nothing is started alongside db-0 on n208, which never passed the scheduling gate."
advice:
  - Only after you have verified that n208 is powered off — kubectl quorate confirm-stopped n208 --boot-id boot-1
  - Bring the machine back under the name n208 — kubectl get node n208
  - "If a Node is deleted only after its machine is off, as in a cloud, add NodeDeleted to spec.fencing.evidence. That list replaces the default, which kubectl explain rg.spec.fencing.evidence shows — kubectl edit rg orders-db -n shop"
  - Replace n208 with a node that exists — kubectl edit rg orders-db -n shop
look again: 15s
