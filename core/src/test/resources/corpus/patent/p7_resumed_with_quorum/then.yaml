steps:
  - write group record: "Resume: n202 under epoch 2 (QuorumRestored)"
    epoch: 2
    owners: "n202, n208, n214"
    claim: held n202 in boot-1 because QuorumRestored
    instances:
      - "db-0 on n202, epoch 2, admitted"
    history:
      - 2 Resume from n202 to n202 because QuorumRestored
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "nowhere, epoch 1"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: FALSE Starting — db-0 is being let through
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: FALSE Starting — db-0 is being let through
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
look again: 15s
