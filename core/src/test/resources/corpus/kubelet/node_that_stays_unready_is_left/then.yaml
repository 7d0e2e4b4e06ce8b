steps:
  - write group record: "Released: The group released its claim on n202 because n202 was not Ready for the whole grace period (NotReady)."
    epoch: 1
    owners: "n202, n208, n214"
    claim: released n202 in boot-1 because NotReady
    instances:
      - "db-0 on n202, epoch 1, admitted"
    votes: "halt [db-0]"
verdict: "YES — The group has 2 of 3 owners online and needs 2. Missing: n202 (not Ready)."
active: "n202, epoch 1"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: FALSE NodeNotReady — Node n202 is not Ready. The status of db-0 may be out of date.
  Quorate: "TRUE Majority — The group has 2 of 3 owners online and needs 2. Missing: n202 (not Ready)."
  Active: UNKNOWN NodeNotReady — Node n202 is not Ready. The status of db-0 may be out of date.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NoMargin — The group would lose quorum if n208 or n214 failed.
votes:
  n202: "missing, IMPOSSIBLE NotReady — Node n202 is not Ready. Its boot ID is boot-1."
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
advice:
  - Repair n202 — kubectl describe node n202
look again: 15s
