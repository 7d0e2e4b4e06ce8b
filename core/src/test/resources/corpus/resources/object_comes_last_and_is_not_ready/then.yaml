steps: []
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "n202, epoch 1"
resources:
  - "db: db-0 Ready"
  - "service: Waiting — Service orders-db has no cluster IP"
conditions:
  Ready: "FALSE WaitsForObject — service is not ready: Service orders-db has no cluster IP"
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: "FALSE WaitsForObject — service is not ready: Service orders-db has no cluster IP"
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NoFencing — if n202 were lost, only a person could say that it is off: declare a FencingMethod that selects it"
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
look again: 2s
