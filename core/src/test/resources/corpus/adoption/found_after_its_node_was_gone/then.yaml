steps:
  - write group record: "Located: db-0 on n208: another node or boot than recorded"
    epoch: 0
    owners: "n202, n208, n214"
    claim: none
    instances:
      - "db-0 on n208, found, stopping in "
verdict: "YES — 2 of 3 owners online, 2 needed; missing: n208 (no such node)"
active: "nowhere, epoch 0"
resources:
  - "main: db-0 InDoubt"
conditions:
  Ready: "FALSE FenceNeeded — db-0 may still run on n208 (no such node). There is no Node object n208 any more: bring that machine back under its name; its kubelet then tells that the pod has stopped; or make sure that it is off, then: kubectl quorate confirm-stopped n208 --boot-id boot-1"
  Quorate: "TRUE Majority — 2 of 3 owners online, 2 needed; missing: n208 (no such node)"
  Active: "FALSE NotGated — nothing is started beside db-0 on n208, which never passed the gate"
  Exclusive: "FALSE NotGated — db-0 on n208 never passed the gate; it is deleted, and its stop is not proven yet"
  Suspended: FALSE Quorate
  Stalled: "TRUE FenceNeeded — db-0 may still run on n208 (no such node). There is no Node object n208 any more: bring that machine back under its name; its kubelet then tells that the pod has stopped; or make sure that it is off, then: kubectl quorate confirm-stopped n208 --boot-id boot-1"
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, READY Eligible"
  n208: "missing, IMPOSSIBLE NodeMissing — no such node"
  n214: "counted, READY Eligible"
in doubt:
  - "db-0 on n208, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start: NotGated — nothing is started beside db-0 on n208, which never passed the gate"
look again: 15s
