steps:
  - write group record: "Deletion: db-0 on n202 is being deleted but is not proven stopped yet."
    epoch: 1
    owners: "n202, n208, n214"
    claim: none
    instances:
      - "db-0 on n202, found, stopping in boot-1"
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "nowhere, epoch 1"
resources:
  - "main: db-0 InDoubt"
conditions:
  Ready: "FALSE FenceNeeded — db-0 may still be running on n202 (a different machine now has that name). A different machine now has the name n202 and cannot report on the old one. Make sure that the machine with system UUID system-n202 is powered off, then run `kubectl quorate confirm-stopped n202 --boot-id boot-1`. Once the stop is proven, the group starts on n202."
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: "FALSE NotGated — Nothing is started alongside db-0 on n202, which never passed the scheduling gate."
  Exclusive: "FALSE NotGated — db-0 on n202 never passed the scheduling gate. The deletion has begun, but the stop is not proven yet."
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
  - "Start: NotGated — Nothing is started alongside db-0 on n202, which never passed the scheduling gate."
advice:
  - Only after you have verified that the earlier machine named n202 is powered off — kubectl quorate confirm-stopped n202 --boot-id boot-1
look again: 15s
