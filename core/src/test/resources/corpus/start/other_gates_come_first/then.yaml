steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "nowhere, epoch 0"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: "FALSE OtherGates — db-0 has other scheduling gates: example.com/quota. Quorate releases the pod once they are removed."
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: "FALSE OtherGates — db-0 has other scheduling gates: example.com/quota. Quorate releases the pod once they are removed."
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive — The group starts next on n202.
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start of main: OtherGates — db-0 has other scheduling gates: example.com/quota. Quorate releases the pod once they are removed."
look again: 15s
