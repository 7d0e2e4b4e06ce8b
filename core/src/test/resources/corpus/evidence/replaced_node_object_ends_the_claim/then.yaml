steps:
  - write group record: "Released: The group released its claim on n202 because a different machine took the name n202 (MachineReplaced)."
    epoch: 1
    owners: "n202, n208, n214"
    claim: released n202 in boot-1 because MachineReplaced
    instances:
      - "db-0 on n202, epoch 1, admitted"
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n202, epoch 1"
resources:
  - "main: db-0 InDoubt"
conditions:
  Ready: FALSE EvidenceMissing — db-0 may still be running on n202 (a different machine now has that name).
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: FALSE EvidenceMissing — db-0 may still be running on n202 (a different machine now has that name).
  Exclusive: FALSE EvidenceMissing — db-0 may still be running on n202 (a different machine now has that name).
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "TRUE SuccessorReady — If n202 fails, the group starts on n208 once n202's Node object is deleted."
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-0 on n202, settled by StopProof, Attested, NodeDeleted"
look again: 15s
