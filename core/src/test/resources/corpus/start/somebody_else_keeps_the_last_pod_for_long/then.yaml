steps: []
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "n202, epoch 1"
resources: []
conditions:
  Ready: "FALSE PodKept — waits for the next pod of StatefulSet db; db-0 has stopped, and its object is kept by the finalizer example.com/backup: see to it that it is taken off"
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: "FALSE Waiting — waits for the next pod of StatefulSet db; db-0 has stopped, and its object is kept by the finalizer example.com/backup: see to it that it is taken off"
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: "TRUE PodKept — waits for the next pod of StatefulSet db; db-0 has stopped, and its object is kept by the finalizer example.com/backup: see to it that it is taken off"
  ReadyToFailOver: "FALSE NoFencing — if n202 were lost, only a person could say that it is off: declare a FencingMethod that selects it"
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start of main: Waiting — waits for the next pod of StatefulSet db; db-0 has stopped, and its object is kept by the finalizer example.com/backup: see to it that it is taken off"
look again: 15s
