steps: []
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "n299, epoch 3"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: TRUE Active — active on n299 under epoch 3
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: "TRUE InstancesReady — db-0 is ready on n299; Failover from n299: n299 is no owner any more, and is not left for nothing: free an owner, or list it in spec.nodes again; no owner can take over: n202 (cordoned: votes, but is not made active), n208 (cordoned: votes, but is not made active), n214 (cordoned: votes, but is not made active)"
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NoSuccessor — if n299 were lost, nobody could follow: n202 (cordoned: votes, but is not made active), n208 (cordoned: votes, but is not made active), n214 (cordoned: votes, but is not made active)"
votes:
  n202: "counted, IMPOSSIBLE Cordoned — cordoned: votes, but is not made active"
  n208: "counted, IMPOSSIBLE Cordoned — cordoned: votes, but is not made active"
  n214: "counted, IMPOSSIBLE Cordoned — cordoned: votes, but is not made active"
not done:
  - "Start on n202: Cordoned — cordoned: votes, but is not made active"
  - "Start on n208: Cordoned — cordoned: votes, but is not made active"
  - "Start on n214: Cordoned — cordoned: votes, but is not made active"
  - "Failover from n299: NoEligibleOwner — n299 is no owner any more, and is not left for nothing: free an owner, or list it in spec.nodes again; no owner can take over: n202 (cordoned: votes, but is not made active), n208 (cordoned: votes, but is not made active), n214 (cordoned: votes, but is not made active)"
look again: on the next event
