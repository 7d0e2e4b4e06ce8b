steps:
  - write group record: "Released: the claim on n202 ends, Fenced"
    epoch: 1
    owners: "n202, n208, n214"
    claim: released n202 in boot-1 because Fenced
    instances:
      - "db-0 on n202, epoch 1, admitted"
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "n202, epoch 1"
resources:
  - "main: db-0 Starting"
conditions:
  Ready: "FALSE Fenced — n202 is claimed, and nothing is started there: a fence of its present boot stands (fence-n202); it serves after its next boot"
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: "FALSE Fenced — n202 is claimed, and nothing is started there: a fence of its present boot stands (fence-n202); it serves after its next boot"
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "TRUE SuccessorReady — next: n208, once n202 is fenced"
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start of main: Fenced — n202 is claimed, and nothing is started there: a fence of its present boot stands (fence-n202); it serves after its next boot"
look again: 15s
