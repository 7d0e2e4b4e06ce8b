steps:
  - write group record: "Found: copy may be running but never passed the scheduling gate."
    epoch: 0
    owners: "n202, n208, n214"
    claim: none
    instances:
      - "copy on n300, found, admitted"
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "nowhere, epoch 0"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: "FALSE NotGated — Nothing is started alongside copy on n300, which never passed the scheduling gate."
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: "FALSE NotGated — Nothing is started alongside copy on n300, which never passed the scheduling gate."
  Exclusive: "FALSE NotGated — copy on n300 never passed the scheduling gate and may be running. The group adopts such a pod in place once it is the only instance and runs on an online owner. Otherwise, delete the pod."
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive — The group starts next on n202.
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start: NotGated — Nothing is started alongside copy on n300, which never passed the scheduling gate."
look again: 15s
