steps:
  - write node record n4: the node is no longer an owner
    is: down in boot-1
  - write group record: "OwnersChanged: The group's owners are now n1, n2, n3, n5, because spec.owners.count is 3."
    epoch: 3
    owners: "n1, n2, n3, n5"
    claim: held n1 in boot-1 because FirstEligibleOwner
    instances:
      - "db-0 on n1, epoch 3, admitted"
verdict: "YES — The group has 3 of 5 owners online and needs 3. Missing: n3 (no heartbeats), n4 (no heartbeats)."
active: "n1, epoch 3"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: TRUE Active — The group is active on n1 under epoch 3.
  Quorate: "TRUE Majority — The group has 3 of 5 owners online and needs 3. Missing: n3 (no heartbeats), n4 (no heartbeats)."
  Active: TRUE InstancesReady — db-0 is ready on n1.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NoMargin — The group would lose quorum if n1 or n2 or n5 failed.
  OwnersSelected: FALSE ReplacementPending — The group has 5 owners instead of 3. Owner n2 is cordoned. The owners are being changed.
votes:
  n1: "counted, ACTIVE Claimed"
  n2: "counted, IMPOSSIBLE Cordoned — Node n2 is cordoned: it counts toward quorum, but the group does not start there."
  n3: "missing, IMPOSSIBLE NodeSilent — Node n3 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
  n4: "missing, IMPOSSIBLE NodeSilent — Node n4 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
  n5: "counted, READY Eligible"
advice:
  - Let n2 take pods again — kubectl uncordon n2
  - Repair n3 — kubectl describe node n3
  - Repair n4 — kubectl describe node n4
look again: 240s
