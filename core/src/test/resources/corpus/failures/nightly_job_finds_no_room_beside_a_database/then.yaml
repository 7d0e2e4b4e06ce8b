steps: []
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "n202, epoch 1"
resources:
  - "db: db-0 Ready"
  - "backup: backup-29 Starting — 0/9 nodes are available: Insufficient memory"
conditions:
  Ready: "FALSE Starting — backup-29 starts on n202: 0/9 nodes are available: Insufficient memory"
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: "FALSE Starting — backup-29 starts on n202: 0/9 nodes are available: Insufficient memory"
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NoFencing — if n202 were lost, only a person could say that it is off: declare a FencingMethod that selects it"
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
look again: 15s
