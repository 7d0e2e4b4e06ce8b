steps: []
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "nowhere, epoch 1"
resources:
  - "main: db-0 InDoubt"
conditions:
  Ready: "FALSE FenceNeeded — db-0 may still run on n300 (no such node). Its object is gone without proof (finalizer removed?). There is no Node object n300 any more: bring that machine back under its name; its kubelet then tells that the pod has stopped; or make sure that it is off, then: kubectl quorate confirm-stopped n300 --boot-id boot-1"
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: "FALSE NotGated — nothing is started beside db-0 on n300, which never passed the gate"
  Exclusive: "FALSE NotGated — db-0 on n300 never passed the gate; it is deleted, and its stop is not proven yet"
  Suspended: FALSE Quorate
  Stalled: "TRUE FenceNeeded — db-0 may still run on n300 (no such node). Its object is gone without proof (finalizer removed?). There is no Node object n300 any more: bring that machine back under its name; its kubelet then tells that the pod has stopped; or make sure that it is off, then: kubectl quorate confirm-stopped n300 --boot-id boot-1"
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-0 on n300, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start: NotGated — nothing is started beside db-0 on n300, which never passed the gate"
  - "Start of main: Waiting — the next pod waits until db-0 on n300 is proven stopped"
look again: 15s
