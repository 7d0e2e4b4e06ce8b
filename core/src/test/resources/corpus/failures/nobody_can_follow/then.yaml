steps: []
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "n202, epoch 1"
resources:
  - "main: db-0 Starting"
conditions:
  Ready: "FALSE InstanceNotReady — db-0 on n202 is not ready; not moved: no owner can take over: n208 (cordoned: votes, but is not made active), n214 (cordoned: votes, but is not made active); it stays there: a Relocation moves it, or spec.failover.notReadyFor"
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: "FALSE InstanceNotReady — db-0 on n202 is not ready; not moved: no owner can take over: n208 (cordoned: votes, but is not made active), n214 (cordoned: votes, but is not made active); it stays there: a Relocation moves it, or spec.failover.notReadyFor"
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NoSuccessor — if n202 were lost, nobody could follow: n208 (cordoned: votes, but is not made active), n214 (cordoned: votes, but is not made active)"
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, IMPOSSIBLE Cordoned — cordoned: votes, but is not made active"
  n214: "counted, IMPOSSIBLE Cordoned — cordoned: votes, but is not made active"
not done:
  - "Move (ApplicationFailures): NoEligibleOwner — no owner can take over: n208 (cordoned: votes, but is not made active), n214 (cordoned: votes, but is not made active)"
look again: 15s
