steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "nowhere, epoch 0"
resources:
  - "main: db-0 Stopping"
conditions:
  Ready: "FALSE NotGated — Nothing is started alongside db-0 on n202, which never passed the scheduling gate."
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: "FALSE NotGated — Nothing is started alongside db-0 on n202, which never passed the scheduling gate."
  Exclusive: "FALSE NotGated — db-0 on n202 never passed the scheduling gate. The deletion has begun, but the stop is not proven yet."
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive — The group starts next on n202.
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-0 on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start: NotGated — Nothing is started alongside db-0 on n202, which never passed the scheduling gate."
  - "Start of main: Waiting — The next pod waits for proof that db-0 on n202 stopped."
look again: 15s
