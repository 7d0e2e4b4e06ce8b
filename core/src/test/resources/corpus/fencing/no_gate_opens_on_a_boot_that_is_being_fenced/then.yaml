steps:
  - write group record: "Released: The group released its claim on n202 because a fence was requested for n202 (Fenced)."
    epoch: 1
    owners: "n202, n208, n214"
    claim: released n202 in boot-1 because Fenced
    instances:
      - "db-0 on n202, epoch 1, admitted"
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n202, epoch 1"
resources:
  - "main: db-0 Starting"
conditions:
  Ready: FALSE Fenced — The group has claimed n202 but cannot start a pod there. Node n202 has a fence for its current boot (fence-n202). It becomes eligible again after a reboot.
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: FALSE Fenced — The group has claimed n202 but cannot start a pod there. Node n202 has a fence for its current boot (fence-n202). It becomes eligible again after a reboot.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "TRUE SuccessorReady — If n202 fails, the group starts on n208 once n202 is fenced."
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start of main: Fenced — The group has claimed n202 but cannot start a pod there. Node n202 has a fence for its current boot (fence-n202). It becomes eligible again after a reboot."
look again: 15s
