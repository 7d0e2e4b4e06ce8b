steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "nowhere, epoch 3"
resources: []
conditions:
  Ready: "FALSE RecordUnreadable — schema 2, this operator knows 1"
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: "UNKNOWN RecordUnreadable — schema 2, this operator knows 1"
  Exclusive: "UNKNOWN RecordUnreadable — schema 2, this operator knows 1"
  Suspended: "UNKNOWN RecordUnreadable — schema 2, this operator knows 1"
  Stalled: "TRUE RecordUnreadable — schema 2, this operator knows 1"
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start: RecordUnreadable — schema 2, this operator knows 1"
advice:
  - "Restore the record that the message names, as a user in the chart value admission.exemptUsers — kubectl get configmaps -A -l quorate.io/record"
look again: 15s
