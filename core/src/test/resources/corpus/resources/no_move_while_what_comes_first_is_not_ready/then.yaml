steps: []
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "n208, epoch 2"
resources:
  - "address: Waiting — no endpoints"
  - "db: db-0 Ready"
conditions:
  Ready: "FALSE WaitsForObject — address is not ready: no endpoints"
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: "FALSE WaitsForObject — address is not ready: no endpoints"
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE WaitsForResource — if n208 were lost, the group could not start: db starts after address (no endpoints)"
votes:
  n202: "counted, READY Eligible"
  n208: "counted, ACTIVE Claimed"
  n214: "counted, READY Eligible"
not done:
  - "Failback to n202: WaitsForResource — db starts after address (no endpoints)"
look again: 2s
