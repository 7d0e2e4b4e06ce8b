steps: []
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "nowhere, epoch 0"
resources:
  - "data: Waiting — not seen"
  - "db: db-0 Waiting — db starts after data"
conditions:
  Ready: FALSE WaitsForResource — db starts after data
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: FALSE WaitsForResource — db starts after data
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start of db: WaitsForResource — db starts after data"
look again: 2s
