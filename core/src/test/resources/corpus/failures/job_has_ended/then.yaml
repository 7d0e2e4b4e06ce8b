steps: []
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "n202, epoch 1"
resources: []
conditions:
  Ready: "TRUE NothingToRun — Job report has ended: Complete"
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: "FALSE NothingToRun — Job report has ended: Complete"
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NothingToRun — if n202 were lost, the group could not start: Job report has ended: Complete"
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start of main: NothingToRun — Job report has ended: Complete"
look again: 15s
