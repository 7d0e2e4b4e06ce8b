steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "nowhere, epoch 1"
resources:
  - "main: db-0 InDoubt"
conditions:
  Ready: "FALSE EvidenceMissing — db-0 may still be running on n202 (a different machine now has that name). Fencing of n202 is in progress (ipmi, attempt 1 of 2, until 2026-11-23T12:01:10Z; see NodeFence fence-n202). Once the stop is proven, the group starts on n208. No action is needed."
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: "FALSE EvidenceMissing — db-0 may still be running on n202 (a different machine now has that name). Fencing of n202 is in progress (ipmi, attempt 1 of 2, until 2026-11-23T12:01:10Z; see NodeFence fence-n202). Once the stop is proven, the group starts on n208. No action is needed."
  Exclusive: FALSE EvidenceMissing — db-0 may still be running on n202 (a different machine now has that name).
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive — The group starts next on n208.
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-0 on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start: EvidenceMissing — There is no proof yet that db-0 on n202 stopped."
look again: 15s
