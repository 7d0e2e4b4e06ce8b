steps: []
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "nowhere, epoch 0"
resources: []
conditions:
  Ready: "FALSE UnknownResource — web-0 on n208 is of resource web, which spec.resources does not name: name it there, or delete the pod"
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: "FALSE UnknownResource — web-0 on n208 is of resource web, which spec.resources does not name: name it there, or delete the pod"
  Exclusive: "FALSE NotGated — web-0 on n208 never passed the gate and may run; it is adopted where it runs once it is alone on an online owner, else delete it"
  Suspended: FALSE Quorate
  Stalled: "TRUE UnknownResource — web-0 on n208 is of resource web, which spec.resources does not name: name it there, or delete the pod"
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "web-0 on n208, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start: UnknownResource — web-0 on n208 is of resource web, which spec.resources does not name: name it there, or delete the pod"
look again: 15s
