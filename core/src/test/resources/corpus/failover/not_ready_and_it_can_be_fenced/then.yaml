steps:
  - write group record: "Released: The group released its claim on n202 because n202 was not Ready for the whole grace period (NotReady)."
    epoch: 1
    owners: "n202, n208, n214"
    claim: released n202 in boot-1 because NotReady
    instances:
      - "db-0 on n202, epoch 1, admitted"
verdict: "YES — The group has 2 of 3 owners online and needs 2. Missing: n202 (not Ready)."
active: "n202, epoch 1"
resources:
  - "main: db-0 Starting"
conditions:
  Ready: FALSE InstanceNotReady — db-0 on n202 is not ready. Node n202 is not Ready.
  Quorate: "TRUE Majority — The group has 2 of 3 owners online and needs 2. Missing: n202 (not Ready)."
  Active: FALSE InstanceNotReady — db-0 on n202 is not ready. Node n202 is not Ready.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NoMargin — The group would lose quorum if n208 or n214 failed.
votes:
  n202: "missing, IMPOSSIBLE NotReady — Node n202 is not Ready. Its boot ID is boot-1."
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
advice:
  - "Find out why db-0 is not ready, and fix the cause — kubectl describe pod db-0 -n shop"
  - Repair n202 — kubectl describe node n202
look again: 15s
