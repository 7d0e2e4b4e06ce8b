steps: []
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "n202, epoch 1"
resources:
  - "db: db-0 Ready"
  - "exporter: exporter-0 Stopping"
  - "web: web-0 Waiting"
conditions:
  Ready: "FALSE FenceNeeded — exporter-0 may still run on n202 (online). The pod has not stopped although n202 responds: check its kubelet and volumes, or switch n202 off."
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: FALSE Stopping — exporter-0 on n202 is being stopped
  Exclusive: FALSE EvidenceMissing — exporter-0 may still run on n202 (online).
  Suspended: FALSE Quorate
  Stalled: "TRUE FenceNeeded — exporter-0 may still run on n202 (online). The pod has not stopped although n202 responds: check its kubelet and volumes, or switch n202 off."
  ReadyToFailOver: "FALSE NoFencing — if n202 were lost, only a person could say that it is off: declare a FencingMethod that selects it"
votes:
  n202: "counted, ACTIVE Cordoned — cordoned: what runs there stays; once drained or deleted, it starts on another owner"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "exporter-0 on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start of web: Cordoned — n202 is claimed, and nothing is started there: cordoned: votes, but is not made active"
  - "Move (Cordoned): UnderWay — waits until exporter-0 has stopped"
look again: 15s
