steps:
  - write group record: "Deletion: db-0 on n202 is being deleted but is not proven stopped yet."
    epoch: 1
    owners: "n202, n208, n214"
    claim: held n202 in boot-1 because FirstEligibleOwner
    instances:
      - "db db-0 on n202, epoch 1, stopping in boot-1"
      - "exporter exporter-a on n202, epoch 1, admitted"
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n202, epoch 1"
resources:
  - "db: db-0 InDoubt"
  - "exporter: exporter-a InDoubt"
conditions:
  Ready: "FALSE FenceNeeded — db-0 may still be running on n202 (a different machine now has that name). A different machine now has the name n202 and cannot report on the old one. Make sure that the machine with system UUID system-n202 is powered off, then run `kubectl quorate confirm-stopped n202 --boot-id boot-1`."
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: FALSE EvidenceMissing — db-0 may still be running on n202 (a different machine now has that name).
  Exclusive: FALSE EvidenceMissing — db-0 may still be running on n202 (a different machine now has that name).
  Suspended: FALSE Quorate
  Stalled: "TRUE FenceNeeded — db-0 may still be running on n202 (a different machine now has that name). A different machine now has the name n202 and cannot report on the old one. Make sure that the machine with system UUID system-n202 is powered off, then run `kubectl quorate confirm-stopped n202 --boot-id boot-1`."
  ReadyToFailOver: "FALSE NoFencing — If n202 failed, an administrator would have to confirm that it is powered off. Create a FencingMethod that selects the node."
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-0 on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start of exporter: MachineReplaced — The group has claimed n202 but cannot start a pod there. A different machine has taken the name n202 since the node was claimed."
advice:
  - Only after you have verified that the earlier machine named n202 is powered off — kubectl quorate confirm-stopped n202 --boot-id boot-1
  - Check which nodes can be fenced — kubectl get fencingmethods -o wide
look again: 15s
