steps:
  - write group record: "Evidence: db-0 has stopped (NeverBound)"
    epoch: 1
    owners: "n202, n208, n214"
    claim: released n202 in boot-1 because Stopped
    instances:
      - "db-0 on no node, epoch 1, stopped by NeverBound"
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "nowhere, epoch 1"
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
