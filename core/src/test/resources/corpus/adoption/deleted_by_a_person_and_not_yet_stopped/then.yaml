steps: []
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "nowhere, epoch 0"
resources:
  - "main: db-0 Stopping"
conditions:
  Ready: "FALSE NotGated — nothing is started beside db-0 on n202, which never passed the gate"
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: "FALSE NotGated — nothing is started beside db-0 on n202, which never passed the gate"
  Exclusive: "FALSE NotGated — db-0 on n202 never passed the gate; it is deleted, and its stop is not proven yet"
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-0 on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start: NotGated — nothing is started beside db-0 on n202, which never passed the gate"
  - "Start of main: Waiting — the next pod waits until db-0 on n202 is proven stopped"
look again: 15s
