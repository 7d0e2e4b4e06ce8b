steps:
  - write group record: "Deletion: db-0 on n202 is being deleted but is not proven stopped yet."
    epoch: 1
    owners: "n202, n208, n214"
    claim: released n202 in boot-1 because QuorumLost
    instances:
      - "db-0 on n202, epoch 1, stopping in boot-1"
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "nowhere, epoch 1"
resources:
  - "main: db-0 InDoubt"
conditions:
  Ready: "FALSE FenceNeeded — db-0 may still be running on n202 (a different machine now has that name). A different machine now has the name n202 and cannot report on the old one. Make sure that the machine with system UUID system-n202 is powered off, then run `kubectl quorate confirm-stopped n202 --boot-id boot-1`. Once the stop is proven, the group starts on n202."
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: "FALSE EvidenceMissing — db-0 may still be running on n202 (a different machine now has that name). Once the stop is proven, the group starts on n202."
  Exclusive: FALSE EvidenceMissing — db-0 may still be running on n202 (a different machine now has that name).
  Suspended: FALSE Quorate
  Stalled: "TRUE FenceNeeded — db-0 may still be running on n202 (a different machine now has that name). A different machine now has the name n202 and cannot report on the old one. Make sure that the machine with system UUID system-n202 is powered off, then run `kubectl quorate confirm-stopped n202 --boot-id boot-1`. Once the stop is proven, the group starts on n202."
  ReadyToFailOver: FALSE NotActive — The group starts next on n202.
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-0 on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start: EvidenceMissing — There is no proof yet that db-0 on n202 stopped."
advice:
  - Only after you have verified that the earlier machine named n202 is powered off — kubectl quorate confirm-stopped n202 --boot-id boot-1
look again: 15s
