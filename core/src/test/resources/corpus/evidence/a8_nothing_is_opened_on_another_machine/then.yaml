steps: []
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "n202, epoch 1"
resources:
  - "db: db-0 InDoubt"
  - "exporter: exporter-a InDoubt"
conditions:
  Ready: "FALSE FenceNeeded — db-0 may still run on n202 (another machine now). Another machine has the name n202 now, and speaks for itself only. Make sure that the one with system uuid system-n202 is off, and take the entry of db-0 out of the group's record."
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: FALSE EvidenceMissing — db-0 may still run on n202 (another machine now).
  Exclusive: FALSE EvidenceMissing — db-0 may still run on n202 (another machine now).
  Suspended: FALSE Quorate
  Stalled: "TRUE FenceNeeded — db-0 may still run on n202 (another machine now). Another machine has the name n202 now, and speaks for itself only. Make sure that the one with system uuid system-n202 is off, and take the entry of db-0 out of the group's record."
  ReadyToFailOver: "FALSE NoFencing — if n202 were lost, only a person could say that it is off: declare a FencingMethod that selects it"
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-0 on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start of exporter: MachineReplaced — n202 is claimed, and nothing is started there: another machine has its name than when it was claimed"
look again: 15s
