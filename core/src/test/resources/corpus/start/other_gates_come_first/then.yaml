steps: []
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "nowhere, epoch 0"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: "FALSE OtherGates — db-0 has other scheduling gates: example.com/quota; it is let through when they are gone"
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: "FALSE OtherGates — db-0 has other scheduling gates: example.com/quota; it is let through when they are gone"
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start of main: OtherGates — db-0 has other scheduling gates: example.com/quota; it is let through when they are gone"
look again: 15s
