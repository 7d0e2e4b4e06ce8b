steps:
  - write group record: "Rebuilt: The group's record was rebuilt because it was at epoch 0, although the group had reached epoch 1."
    epoch: 1
    owners: "n202, n208, n214"
    claim: held n202 in boot-1 because Rebuilt
    instances:
      - "db-0 on n202, epoch 1, admitted"
    history:
      - 1 Rebuild to n202 because Rebuilt
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "nowhere, epoch 1"
resources:
  - "main: db-0 InDoubt"
conditions:
  Ready: "FALSE FenceNeeded — db-0 may still be running on n202 (a different machine now has that name). A different machine now has the name n202 and cannot report on the old one. Make sure that the machine with system UUID system-n202 is powered off, then run `kubectl -n shop delete pod db-0 --wait=false` and `kubectl quorate confirm-stopped n202 --boot-id boot-1`. Once the stop is proven, the group starts on n202."
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: UNKNOWN RecordLost — db-0 on n202 may be running without an entry in the group's record.
  Exclusive: FALSE EvidenceMissing — db-0 on n202 may be running without an entry in the group's record.
  Suspended: FALSE Quorate
  Stalled: "TRUE FenceNeeded — db-0 may still be running on n202 (a different machine now has that name). A different machine now has the name n202 and cannot report on the old one. Make sure that the machine with system UUID system-n202 is powered off, then run `kubectl -n shop delete pod db-0 --wait=false` and `kubectl quorate confirm-stopped n202 --boot-id boot-1`. Once the stop is proven, the group starts on n202."
  ReadyToFailOver: FALSE NotActive — The group starts next on n202.
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-0 on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start: Waiting — The group waits until its record lists db-0 on n202, which may be running."
advice:
  - Give up db-0 — kubectl -n shop delete pod db-0 --wait=false
  - Only after you have verified that the earlier machine named n202 is powered off — kubectl quorate confirm-stopped n202 --boot-id boot-1
look again: 15s
