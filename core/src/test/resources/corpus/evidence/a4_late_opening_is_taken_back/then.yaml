steps:
  - delete db-0: Cordoned
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "nowhere, epoch 1"
resources:
  - "main: db-0 Starting"
conditions:
  Ready: FALSE EvidenceMissing — db-0 on n202 is not proven stopped
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: FALSE EvidenceMissing — db-0 on n202 is not proven stopped
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, IMPOSSIBLE Cordoned — cordoned: votes, but is not made active"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start: EvidenceMissing — db-0 on n202 is not proven stopped"
  - "Start on n202: Cordoned — cordoned: votes, but is not made active"
look again: 15s
