steps:
  - write group record: "Finished: The list of completed Jobs is now []."
    epoch: 1
    owners: "n202, n208, n214"
    claim: held n202 in boot-1 because FirstEligibleOwner
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n202, epoch 1"
resources: []
conditions:
  Ready: "FALSE NothingToRun — Job db has ended: Failed; delete it, and create it again"
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: "FALSE NothingToRun — Job db has ended: Failed; delete it, and create it again"
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: "TRUE NothingToRun — Job db has ended: Failed; delete it, and create it again"
  ReadyToFailOver: "FALSE NothingToRun — If n202 failed, the group could not start elsewhere. Job db has ended: Failed; delete it, and create it again"
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start of main: NothingToRun — Job db has ended: Failed; delete it, and create it again"
advice:
  - "Fix the cause, then delete the failed Job and create it again — kubectl -n shop describe jobs"
look again: 15s
