steps: []
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "n202, epoch 1"
resources:
  - "main: db-0 Starting — 0/9 nodes are available: Insufficient memory"
conditions:
  Ready: "FALSE Starting — db-0 starts on n202: 0/9 nodes are available: Insufficient memory; not moved: no owner can take over: n208 (cordoned: votes, but is not made active), n214 (cordoned: votes, but is not made active)"
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: "FALSE Starting — db-0 starts on n202: 0/9 nodes are available: Insufficient memory; not moved: no owner can take over: n208 (cordoned: votes, but is not made active), n214 (cordoned: votes, but is not made active)"
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NoSuccessor — if n202 were lost, nobody could follow: n208 (cordoned: votes, but is not made active), n214 (cordoned: votes, but is not made active)"
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, IMPOSSIBLE Cordoned — cordoned: votes, but is not made active"
  n214: "counted, IMPOSSIBLE Cordoned — cordoned: votes, but is not made active"
not done:
  - "Move (Unschedulable): NoEligibleOwner — no owner can take over: n208 (cordoned: votes, but is not made active), n214 (cordoned: votes, but is not made active)"
look again: 15s
