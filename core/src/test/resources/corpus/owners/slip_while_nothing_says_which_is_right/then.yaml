steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "nowhere, epoch 4"
resources:
  - "main: db-a InDoubt"
conditions:
  Ready: "FALSE Contradiction — Several instances may be running, and Quorate cannot tell which one is right: db-a on n202, db-b on n208. Stop all but one with `kubectl -n shop delete pod NAME`."
  Quorate: "TRUE Majority — The group has 3 of 3 owners online and needs 2. The change to spec.nodes is not applied yet because the group would lose quorum. The new list has 0 of 3 owners online and needs 2. Missing: n302 (no Node object), n308 (no Node object), n314 (no Node object). Bring these nodes online, or correct spec.nodes."
  Active: "FALSE EvidenceMissing — db-a may still be running on n202 (online). db-b may still be running on n208 (online). Once the stop is proven, the group starts on n202."
  Exclusive: FALSE EvidenceMissing — db-a may still be running on n202 (online). db-b may still be running on n208 (online).
  Suspended: FALSE Quorate
  Stalled: "TRUE Contradiction — Several instances may be running, and Quorate cannot tell which one is right: db-a on n202, db-b on n208. Stop all but one with `kubectl -n shop delete pod NAME`."
  ReadyToFailOver: FALSE NotActive — The group starts next on n202.
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-a on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
  - "db-b on n208, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Change of owners: OwnersPending — The change to spec.nodes is not applied yet because the group would lose quorum. The new list has 0 of 3 owners online and needs 2. Missing: n302 (no Node object), n308 (no Node object), n314 (no Node object). Bring these nodes online, or correct spec.nodes."
advice:
  - "Stop each instance but the right one, with its name in place of NAME — kubectl -n shop delete pod NAME"
look again: 15s
