steps: []
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "nowhere, epoch 0"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: "FALSE RecordUnreadable — the group's record contradicts itself, claim: no claim is held under epoch 0; nothing is started or stopped. Restore the record as it was, or, once everything of the group is stopped, take off its finalizer and delete it"
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: "UNKNOWN RecordUnreadable — the group's record contradicts itself, claim: no claim is held under epoch 0; nothing is started or stopped. Restore the record as it was, or, once everything of the group is stopped, take off its finalizer and delete it"
  Exclusive: "UNKNOWN RecordUnreadable — the group's record contradicts itself, claim: no claim is held under epoch 0; nothing is started or stopped. Restore the record as it was, or, once everything of the group is stopped, take off its finalizer and delete it"
  Suspended: "UNKNOWN RecordUnreadable — the group's record contradicts itself, claim: no claim is held under epoch 0; nothing is started or stopped. Restore the record as it was, or, once everything of the group is stopped, take off its finalizer and delete it"
  Stalled: "TRUE RecordUnreadable — the group's record contradicts itself, claim: no claim is held under epoch 0; nothing is started or stopped. Restore the record as it was, or, once everything of the group is stopped, take off its finalizer and delete it"
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start: RecordUnreadable — the group's record contradicts itself, claim: no claim is held under epoch 0; nothing is started or stopped. Restore the record as it was, or, once everything of the group is stopped, take off its finalizer and delete it"
look again: 15s
