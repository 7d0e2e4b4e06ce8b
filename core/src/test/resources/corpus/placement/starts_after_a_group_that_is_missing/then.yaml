steps: []
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "nowhere, epoch 0"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: "FALSE WaitsForGroup — starts after group shop/ledgr, which does not exist; create it, or take the constraint out"
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: "FALSE WaitsForGroup — starts after group shop/ledgr, which does not exist; create it, or take the constraint out"
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start: WaitsForGroup — starts after group shop/ledgr, which does not exist; create it, or take the constraint out"
look again: 15s
