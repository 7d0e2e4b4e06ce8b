steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "nowhere, epoch 0"
resources: []
conditions:
  Ready: "FALSE UnknownResource — web-0 on n208 belongs to resource web, which is not listed in spec.resources. Add the resource there, or delete the pod."
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: "FALSE UnknownResource — web-0 on n208 belongs to resource web, which is not listed in spec.resources. Add the resource there, or delete the pod."
  Exclusive: "FALSE NotGated — web-0 on n208 never passed the scheduling gate and may be running. The group adopts such a pod in place once it is the only instance and runs on an online owner. Otherwise, delete the pod."
  Suspended: FALSE Quorate
  Stalled: "TRUE UnknownResource — web-0 on n208 belongs to resource web, which is not listed in spec.resources. Add the resource there, or delete the pod."
  ReadyToFailOver: FALSE NotActive — The group starts next on n202.
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "web-0 on n208, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start: UnknownResource — web-0 on n208 belongs to resource web, which is not listed in spec.resources. Add the resource there, or delete the pod."
advice:
  - Add the pod's resource to spec.resources — kubectl edit rg orders-db -n shop
look again: 15s
