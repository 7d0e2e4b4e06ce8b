steps:
  - write group record: "Released: the claim on n202 ends, Cordoned"
    epoch: 1
    owners: "n202, n208, n214"
    claim: released n202 in boot-1 because Cordoned
    instances:
      - "db-0 on n202, epoch 1, stopped by StopProof"
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "n202, epoch 1"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: "FALSE Cordoned — n202 is claimed, and nothing is started there: cordoned: votes, but is not made active"
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: "FALSE Cordoned — n202 is claimed, and nothing is started there: cordoned: votes, but is not made active"
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NoFencing — if n202 were lost, only a person could say that it is off: declare a FencingMethod that selects it"
votes:
  n202: "counted, ACTIVE Cordoned — cordoned: what runs there stays; once drained or deleted, it starts on another owner"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start of main: Cordoned — n202 is claimed, and nothing is started there: cordoned: votes, but is not made active"
look again: 15s
