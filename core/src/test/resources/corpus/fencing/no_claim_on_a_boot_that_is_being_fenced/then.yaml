steps:
  - write group record: "Failover: n208 under epoch 2 (NodeSilent)"
    epoch: 2
    owners: "n202, n208, n214"
    claim: held n208 in boot-1 because NodeSilent
    instances:
      - "db-0 on n208, epoch 2, admitted"
    history:
      - 2 Failover from n202 to n208 because NodeSilent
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
  n202: "counted, IMPOSSIBLE Fenced — a fence of its present boot stands (fence-n202); it serves after its next boot"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start on n202: Fenced — a fence of its present boot stands (fence-n202); it serves after its next boot"
look again: 15s
