steps: []
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "n202, epoch 1"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: TRUE Active — active on n202 under epoch 1
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: TRUE InstancesReady — db-0 is ready on n202
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NoSuccessor — if n202 were lost, nobody could follow: n208 (cordoned: votes, but is not made active), n214 (asks for 4 memory, 1 free)"
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, IMPOSSIBLE Cordoned — cordoned: votes, but is not made active"
  n214: "counted, DELAYED NoRoom — asks for 4 memory, 1 free"
not done:
  - "Move (GroupIsThere): NoEligibleOwner — no owner can take over: n208 (cordoned: votes, but is not made active), n214 (asks for 4 memory, 1 free)"
look again: 60s
