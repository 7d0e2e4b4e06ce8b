steps:
  - write group record: "Finished: Jobs that have done their work: []"
    epoch: 1
    owners: "n202, n208, n214"
    claim: held n202 in boot-1 because FirstEligibleOwner
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "n202, epoch 1"
resources: []
conditions:
  Ready: "FALSE NothingToRun — Job db has ended: Failed; delete it, and create it again"
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: "FALSE NothingToRun — Job db has ended: Failed; delete it, and create it again"
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: "TRUE NothingToRun — Job db has ended: Failed; delete it, and create it again"
  ReadyToFailOver: "FALSE NothingToRun — if n202 were lost, the group could not start: Job db has ended: Failed; delete it, and create it again"
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start of main: NothingToRun — Job db has ended: Failed; delete it, and create it again"
look again: 15s
