steps:
  - delete db-b: "TakenBack: the pod never ran, and another pod that may be running could be the right one"
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "nowhere, epoch 4"
resources:
  - "main: db-a InDoubt"
conditions:
  Ready: "FALSE EvidenceMissing — db-a may still be running on n202 (online). Once the stop is proven, the group starts on n202. No action is needed."
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: "FALSE EvidenceMissing — db-a may still be running on n202 (online). Once the stop is proven, the group starts on n202. No action is needed."
  Exclusive: FALSE EvidenceMissing — db-a may still be running on n202 (online).
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive — The group starts next on n202.
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-a on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start: Contradiction — Several instances may be running, and Quorate cannot tell which one is right."
look again: 15s
