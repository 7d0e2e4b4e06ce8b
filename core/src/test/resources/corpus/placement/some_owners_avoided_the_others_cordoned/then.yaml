steps: []
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "nowhere, epoch 1"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: "FALSE NoEligibleOwner — no owner can take over: n202 (3 failures of main; avoided until 2026-11-23T12:01:00Z), n208 (cordoned: votes, but is not made active), n214 (cordoned: votes, but is not made active)"
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: "FALSE NoEligibleOwner — no owner can take over: n202 (3 failures of main; avoided until 2026-11-23T12:01:00Z), n208 (cordoned: votes, but is not made active), n214 (cordoned: votes, but is not made active)"
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, DELAYED Avoided — 3 failures of main; avoided until 2026-11-23T12:01:00Z"
  n208: "counted, IMPOSSIBLE Cordoned — cordoned: votes, but is not made active"
  n214: "counted, IMPOSSIBLE Cordoned — cordoned: votes, but is not made active"
not done:
  - "Start: NoEligibleOwner — no owner can take over: n202 (3 failures of main; avoided until 2026-11-23T12:01:00Z), n208 (cordoned: votes, but is not made active), n214 (cordoned: votes, but is not made active)"
  - "Start on n202: Avoided — 3 failures of main; avoided until 2026-11-23T12:01:00Z"
  - "Start on n208: Cordoned — cordoned: votes, but is not made active"
  - "Start on n214: Cordoned — cordoned: votes, but is not made active"
look again: 15s
