steps:
  - write group record: "Released: the claim on n202 ends, Unschedulable"
    epoch: 1
    owners: "n202, n208, n214"
    claim: released n202 in boot-1 because Unschedulable
    instances:
      - "db-0 on n202, epoch 1, admitted"
    avoided:
      - "n202 until 2026-11-23T12:05:00Z, Unschedulable: 0/9 nodes are available: Insufficient memory"
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "n202, epoch 1"
resources:
  - "main: db-0 Starting — 0/9 nodes are available: Insufficient memory"
conditions:
  Ready: "FALSE Starting — db-0 starts on n202: 0/9 nodes are available: Insufficient memory"
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: "FALSE Starting — db-0 starts on n202: 0/9 nodes are available: Insufficient memory"
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NoFencing — if n202 were lost, only a person could say that it is off: declare a FencingMethod that selects it"
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
look again: 15s
