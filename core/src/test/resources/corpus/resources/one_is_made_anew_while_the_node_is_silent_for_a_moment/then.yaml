steps: []
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "n202, epoch 1"
resources:
  - "db: db-0 Ready"
  - "exporter: exporter-0 Waiting"
conditions:
  Ready: "FALSE NodeSilent — n202 is claimed, and nothing is started there: Lease silent, for less than the grace period; boot id boot-1"
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: "FALSE NodeSilent — n202 is claimed, and nothing is started there: Lease silent, for less than the grace period; boot id boot-1"
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NoFencing — if n202 were lost, only a person could say that it is off: declare a FencingMethod that selects it"
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start of exporter: NodeSilent — n202 is claimed, and nothing is started there: Lease silent, for less than the grace period; boot id boot-1"
look again: 15s
