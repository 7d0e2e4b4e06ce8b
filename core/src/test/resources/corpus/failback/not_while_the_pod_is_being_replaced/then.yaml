steps: []
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "n208, epoch 2"
resources:
  - "main: db-0 Stopping"
conditions:
  Ready: FALSE Stopping — db-0 on n208 is being stopped
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: FALSE Stopping — db-0 on n208 is being stopped
  Exclusive: FALSE EvidenceMissing — db-0 may still run on n208 (online).
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NoFencing — if n208 were lost, only a person could say that it is off: declare a FencingMethod that selects it"
votes:
  n202: "counted, READY Eligible"
  n208: "counted, ACTIVE Claimed"
  n214: "counted, READY Eligible"
in doubt:
  - "db-0 on n208, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Failback to n202: UnderWay — waits until db-0 has stopped"
look again: 15s
