steps:
  - write group record: "Evidence: db-0 on n299 has stopped (StopProof)"
    epoch: 0
    owners: "n202, n208, n214"
    claim: none
    instances:
      - "db-0 on n299, found, stopped by StopProof"
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "nowhere, epoch 0"
resources:
  - "main: db-0 Stopping"
conditions:
  Ready: "FALSE NotGated — nothing is started beside db-0 on n299, which never passed the gate"
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: "FALSE NotGated — nothing is started beside db-0 on n299, which never passed the gate"
  Exclusive: "FALSE NotGated — db-0 on n299 never passed the gate; it is deleted, and its stop is not proven yet"
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-0 on n299, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start: NotGated — nothing is started beside db-0 on n299, which never passed the gate"
look again: 15s
