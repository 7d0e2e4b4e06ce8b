steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n202, epoch 1"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: "FALSE OwnersPending — The change to spec.nodes is not applied yet because the group would lose quorum. The new list has 1 of 3 owners online and needs 2. Missing: n302 (no Node object), n308 (no Node object). Bring these nodes online, or correct spec.nodes."
  Quorate: "TRUE Majority — The group has 3 of 3 owners online and needs 2. The change to spec.nodes is not applied yet because the group would lose quorum. The new list has 1 of 3 owners online and needs 2. Missing: n302 (no Node object), n308 (no Node object). Bring these nodes online, or correct spec.nodes."
  Active: "FALSE OwnersPending — The change to spec.nodes is not applied yet because the group would lose quorum. The new list has 1 of 3 owners online and needs 2. Missing: n302 (no Node object), n308 (no Node object). Bring these nodes online, or correct spec.nodes."
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: "TRUE OwnersPending — The change to spec.nodes is not applied yet because the group would lose quorum. The new list has 1 of 3 owners online and needs 2. Missing: n302 (no Node object), n308 (no Node object). Bring these nodes online, or correct spec.nodes."
  ReadyToFailOver: "FALSE OwnersPending — The change to spec.nodes is not applied yet because the group would lose quorum. The new list has 1 of 3 owners online and needs 2. Missing: n302 (no Node object), n308 (no Node object). Bring these nodes online, or correct spec.nodes."
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Change of owners: OwnersPending — The change to spec.nodes is not applied yet because the group would lose quorum. The new list has 1 of 3 owners online and needs 2. Missing: n302 (no Node object), n308 (no Node object). Bring these nodes online, or correct spec.nodes."
advice:
  - "Correct spec.nodes, or bring its nodes online — kubectl edit rg orders-db -n shop"
look again: 15s
