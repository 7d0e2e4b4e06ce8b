steps:
  - write group record: "Released: the claim on n202 ends, NotReady"
    epoch: 1
    owners: "n202, n208, n214"
    claim: released n202 in boot-1 because NotReady
    instances:
      - "db-0 on n202, epoch 1, admitted"
verdict: "YES — 2 of 3 owners online, 2 needed; missing: n202 (not Ready)"
active: "n202, epoch 1"
resources:
  - "main: db-0 Starting"
conditions:
  Ready: FALSE InstanceNotReady — db-0 on n202 is not ready; n202 is not Ready
  Quorate: "TRUE Majority — 2 of 3 owners online, 2 needed; missing: n202 (not Ready)"
  Active: FALSE InstanceNotReady — db-0 on n202 is not ready; n202 is not Ready
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NoMargin — the loss of n208 or n214 would cost the quorum
votes:
  n202: "missing, IMPOSSIBLE NotReady — not Ready; boot id boot-1"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
look again: 15s
