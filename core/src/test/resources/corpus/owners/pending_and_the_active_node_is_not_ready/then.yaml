steps: []
verdict: "YES — The group has 2 of 3 owners online and needs 2. Missing: n202 (not Ready)."
active: "n202, epoch 1"
resources:
  - "main: db-0 Starting"
conditions:
  Ready: "FALSE OwnersPending — The change to spec.nodes is not applied yet because the group would lose quorum. The new list has 0 of 3 owners online and needs 2. Missing: n202 (not Ready), n218 (no Node object), n220 (no Node object). Bring these nodes online, or correct spec.nodes."
  Quorate: "TRUE Majority — The group has 2 of 3 owners online and needs 2. Missing: n202 (not Ready). The change to spec.nodes is not applied yet because the group would lose quorum. The new list has 0 of 3 owners online and needs 2. Missing: n202 (not Ready), n218 (no Node object), n220 (no Node object). Bring these nodes online, or correct spec.nodes."
  Active: FALSE InstanceNotReady — db-0 on n202 is not ready. Node n202 is not Ready.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: "TRUE OwnersPending — The change to spec.nodes is not applied yet because the group would lose quorum. The new list has 0 of 3 owners online and needs 2. Missing: n202 (not Ready), n218 (no Node object), n220 (no Node object). Bring these nodes online, or correct spec.nodes."
  ReadyToFailOver: "FALSE OwnersPending — The change to spec.nodes is not applied yet because the group would lose quorum. The new list has 0 of 3 owners online and needs 2. Missing: n202 (not Ready), n218 (no Node object), n220 (no Node object). Bring these nodes online, or correct spec.nodes."
votes:
  n202: "missing, IMPOSSIBLE NotReady — Node n202 is not Ready. Its boot ID is boot-1."
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Change of owners: OwnersPending — The change to spec.nodes is not applied yet because the group would lose quorum. The new list has 0 of 3 owners online and needs 2. Missing: n202 (not Ready), n218 (no Node object), n220 (no Node object). Bring these nodes online, or correct spec.nodes."
advice:
  - "Correct spec.nodes, or bring its nodes online — kubectl edit rg orders-db -n shop"
  - Repair n202 — kubectl describe node n202
look again: 15s
