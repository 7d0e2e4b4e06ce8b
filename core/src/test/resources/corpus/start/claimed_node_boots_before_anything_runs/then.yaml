steps:
  - write group record: "Rebooted: n202 has booted, and is claimed as before"
    epoch: 1
    owners: "n202, n208, n214"
    claim: held n202 in boot-2 because FirstEligibleOwner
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
  ReadyToFailOver: "FALSE NoFencing — if n202 were lost, only a person could say that it is off: declare a FencingMethod that selects it"
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start of main: Waiting — waits for the next pod of StatefulSet db"
look again: 15s
