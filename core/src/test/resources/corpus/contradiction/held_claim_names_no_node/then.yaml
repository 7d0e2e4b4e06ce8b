steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "nowhere, epoch 3"
resources: []
conditions:
  Ready: "FALSE RecordUnreadable — The group's record is inconsistent (claim: a held claim names no node). Nothing is started or stopped. Restore the record as it was. Or, once all pods of the group have stopped, remove the record's finalizer and delete the record."
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: "UNKNOWN RecordUnreadable — The group's record is inconsistent (claim: a held claim names no node). Nothing is started or stopped. Restore the record as it was. Or, once all pods of the group have stopped, remove the record's finalizer and delete the record."
  Exclusive: "UNKNOWN RecordUnreadable — The group's record is inconsistent (claim: a held claim names no node). Nothing is started or stopped. Restore the record as it was. Or, once all pods of the group have stopped, remove the record's finalizer and delete the record."
  Suspended: "UNKNOWN RecordUnreadable — The group's record is inconsistent (claim: a held claim names no node). Nothing is started or stopped. Restore the record as it was. Or, once all pods of the group have stopped, remove the record's finalizer and delete the record."
  Stalled: "TRUE RecordUnreadable — The group's record is inconsistent (claim: a held claim names no node). Nothing is started or stopped. Restore the record as it was. Or, once all pods of the group have stopped, remove the record's finalizer and delete the record."
  ReadyToFailOver: FALSE NotActive — The group starts next on n202.
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start: RecordUnreadable — The group's record is inconsistent (claim: a held claim names no node). Nothing is started or stopped. Restore the record as it was. Or, once all pods of the group have stopped, remove the record's finalizer and delete the record."
advice:
  - "Restore the record that the message names, as a user in the chart value admission.exemptUsers — kubectl get configmaps -A -l quorate.io/record"
look again: 15s
