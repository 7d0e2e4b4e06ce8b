steps: []
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "n202, epoch 1"
resources:
  - "db: db-0 Ready"
  - "exporter: exporter-0 Waiting"
conditions:
  Ready: "FALSE Cordoned — n202 is claimed, and nothing is started there: cordoned: votes, but is not made active"
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: "FALSE Cordoned — n202 is claimed, and nothing is started there: cordoned: votes, but is not made active"
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NoSuccessor — if n202 were lost, nobody could follow: n208 (cordoned: votes, but is not made active), n214 (cordoned: votes, but is not made active)"
votes:
  n202: "counted, ACTIVE Cordoned — cordoned: what runs there stays; once drained or deleted, it starts on another owner"
  n208: "counted, IMPOSSIBLE Cordoned — cordoned: votes, but is not made active"
  n214: "counted, IMPOSSIBLE Cordoned — cordoned: votes, but is not made active"
not done:
  - "Start of exporter: Cordoned — n202 is claimed, and nothing is started there: cordoned: votes, but is not made active"
  - "Move (Cordoned): NoEligibleOwner — no owner can take over: n208 (cordoned: votes, but is not made active), n214 (cordoned: votes, but is not made active)"
look again: 15s
