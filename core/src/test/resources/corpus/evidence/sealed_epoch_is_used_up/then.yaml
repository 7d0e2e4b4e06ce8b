steps:
  - write group record: "Released: the claim on n202 ends, NodeSilent"
    epoch: 1
    owners: "n202, n208, n214"
    claim: released n202 in boot-1 because NodeSilent
    instances:
      - "db-0 on n202, epoch 1, stopped by SelfFenced"
    votes: "halt [db-0]"
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "n202, epoch 1"
resources: []
conditions:
  Ready: FALSE Waiting — waits for the next pod of StatefulSet db
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: FALSE Waiting — waits for the next pod of StatefulSet db
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NoSuccessor — if n202 were lost, nobody could follow: n208 (cordoned: votes, but is not made active), n214 (cordoned: votes, but is not made active)"
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, IMPOSSIBLE Cordoned — cordoned: votes, but is not made active"
  n214: "counted, IMPOSSIBLE Cordoned — cordoned: votes, but is not made active"
not done:
  - "Start of main: Waiting — waits for the next pod of StatefulSet db"
look again: 15s
