steps: []
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "n202, epoch 1"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: TRUE Active — active on n202 under epoch 1
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: TRUE InstancesReady — db-0 is ready on n202
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE WaitsForGroup — if n202 were lost, the group could not start: starts after group shop/ledger, which is not active and ready"
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Move (Relocation): WaitsForGroup — starts after group shop/ledger, which is not active and ready"
relocations:
  - "maintenance WAITING — starts after group shop/ledger, which is not active and ready"
look again: 1800s
