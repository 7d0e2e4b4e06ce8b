steps:
  - delete db-0: "StaleRevision: its controller makes another revision by now"
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "nowhere, epoch 0"
resources: []
conditions:
  Ready: FALSE Waiting — waits for the next pod of StatefulSet db
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: FALSE Waiting — waits for the next pod of StatefulSet db
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start of main: Waiting — waits for the next pod of StatefulSet db"
look again: 15s
