steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n202, epoch 1"
resources:
  - "db: db-0 Waiting"
conditions:
  Ready: "FALSE UnknownResource — exporter-0 on n202 belongs to resource exporter, which is not listed in spec.resources. Add the resource there, or delete the pod."
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: "FALSE UnknownResource — exporter-0 on n202 belongs to resource exporter, which is not listed in spec.resources. Add the resource there, or delete the pod."
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: "TRUE UnknownResource — exporter-0 on n202 belongs to resource exporter, which is not listed in spec.resources. Add the resource there, or delete the pod."
  ReadyToFailOver: "FALSE NoFencing — If n202 failed, an administrator would have to confirm that it is powered off. Create a FencingMethod that selects the node."
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start: UnknownResource — exporter-0 on n202 belongs to resource exporter, which is not listed in spec.resources. Add the resource there, or delete the pod."
advice:
  - Add the pod's resource to spec.resources — kubectl edit rg orders-db -n shop
  - Check which nodes can be fenced — kubectl get fencingmethods -o wide
look again: 15s
