steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "nowhere, epoch 1"
resources:
  - "main: db-0 InDoubt"
conditions:
  Ready: "FALSE FenceNeeded — db-0 may still be running on n300 (no Node object). The Pod object was removed without proof that the pod stopped; its finalizer may have been removed by hand. There is no Node object n300 any more. Make sure that the machine is powered off, then run `kubectl quorate confirm-stopped n300 --boot-id boot-1`. If that machine comes back under the same name, its kubelet reports that the pod has stopped. If a Node is deleted only after its machine is off, as in a cloud, add NodeDeleted to spec.fencing.evidence. That list replaces the default, which kubectl explain rg.spec.fencing.evidence shows. A FencingMethod without a nodeSelector can also fence a deleted node. Once the stop is proven, the group starts on n202."
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: "FALSE NotGated — Nothing is started alongside db-0 on n300, which never passed the scheduling gate."
  Exclusive: "FALSE NotGated — db-0 on n300 never passed the scheduling gate. The deletion has begun, but the stop is not proven yet."
  Suspended: FALSE Quorate
  Stalled: "TRUE FenceNeeded — db-0 may still be running on n300 (no Node object). The Pod object was removed without proof that the pod stopped; its finalizer may have been removed by hand. There is no Node object n300 any more. Make sure that the machine is powered off, then run `kubectl quorate confirm-stopped n300 --boot-id boot-1`. If that machine comes back under the same name, its kubelet reports that the pod has stopped. If a Node is deleted only after its machine is off, as in a cloud, add NodeDeleted to spec.fencing.evidence. That list replaces the default, which kubectl explain rg.spec.fencing.evidence shows. A FencingMethod without a nodeSelector can also fence a deleted node. Once the stop is proven, the group starts on n202."
  ReadyToFailOver: FALSE NotActive — The group starts next on n202.
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-0 on n300, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start: NotGated — Nothing is started alongside db-0 on n300, which never passed the scheduling gate."
  - "Start of main: Waiting — The next pod waits for proof that db-0 on n300 stopped."
advice:
  - Only after you have verified that n300 is powered off — kubectl quorate confirm-stopped n300 --boot-id boot-1
  - Bring the machine back under the name n300 — kubectl get node n300
  - "If a Node is deleted only after its machine is off, as in a cloud, add NodeDeleted to spec.fencing.evidence. That list replaces the default, which kubectl explain rg.spec.fencing.evidence shows — kubectl edit rg orders-db -n shop"
look again: 15s
