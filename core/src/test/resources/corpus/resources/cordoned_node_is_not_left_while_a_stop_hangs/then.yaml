steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n202, epoch 1"
resources:
  - "db: db-0 Ready"
  - "exporter: exporter-0 Stopping"
  - "web: web-0 Waiting"
conditions:
  Ready: "FALSE FenceNeeded — exporter-0 may still be running on n202 (online). The pod has not stopped although n202 responds. Check the node's kubelet and volumes, or power off n202."
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: FALSE Stopping — exporter-0 on n202 is being stopped.
  Exclusive: FALSE EvidenceMissing — exporter-0 may still be running on n202 (online).
  Suspended: FALSE Quorate
  Stalled: "TRUE FenceNeeded — exporter-0 may still be running on n202 (online). The pod has not stopped although n202 responds. Check the node's kubelet and volumes, or power off n202."
  ReadyToFailOver: "FALSE NoFencing — If n202 failed, an administrator would have to confirm that it is powered off. Create a FencingMethod that selects the node."
votes:
  n202: "counted, ACTIVE Cordoned — Node n202 is cordoned. Running pods stay there; once they are drained or deleted, the group starts on another owner."
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "exporter-0 on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start of web: Cordoned — The group has claimed n202 but cannot start a pod there. Node n202 is cordoned: it counts toward quorum, but the group does not start there."
  - "Move (Cordoned): UnderWay — The group waits until exporter-0 has stopped."
advice:
  - "Repair the kubelet and the volumes of n202, or power it off — kubectl describe node n202"
  - Check which nodes can be fenced — kubectl get fencingmethods -o wide
look again: 15s
