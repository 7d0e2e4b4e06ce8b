steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n202, epoch 3"
resources:
  - "main: db-a InDoubt"
conditions:
  Ready: "FALSE Contradiction — Several instances may be running, and Quorate cannot tell which one is right: db-a on n202, db-b on n202. Stop all but one with `kubectl -n shop delete pod NAME`."
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: FALSE EvidenceMissing — db-a may still be running on n202 (online). db-b may still be running on n202 (online).
  Exclusive: FALSE EvidenceMissing — db-a may still be running on n202 (online). db-b may still be running on n202 (online).
  Suspended: FALSE Quorate
  Stalled: "TRUE Contradiction — Several instances may be running, and Quorate cannot tell which one is right: db-a on n202, db-b on n202. Stop all but one with `kubectl -n shop delete pod NAME`."
  ReadyToFailOver: "FALSE SeveralPods — If n202 failed, the group could not start elsewhere. db-a, db-b are waiting at the scheduling gate, but only one pod may start. Make the workload remove the others."
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-a on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
  - "db-b on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start: Contradiction — Several instances may be running, and Quorate cannot tell which one is right."
advice:
  - "Stop each instance but the right one, with its name in place of NAME — kubectl -n shop delete pod NAME"
look again: 15s
