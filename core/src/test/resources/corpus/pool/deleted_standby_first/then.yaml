steps:
  - write node record n3: the node is no longer an owner
    is: down in boot-1
  - write group record: "OwnersChanged: The group's owners are now n1, n2, n4, because n3 no longer exists."
    epoch: 3
    owners: "n1, n2, n4"
    claim: held n1 in boot-1 because FirstEligibleOwner
    instances:
      - "db-0 on n1, epoch 3, admitted"
verdict: "YES — The group has 2 of 3 owners online and needs 2. Missing: n3 (no Node object)."
active: "n1, epoch 3"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: TRUE Active — The group is active on n1 under epoch 3.
  Quorate: "TRUE Majority — The group has 2 of 3 owners online and needs 2. Missing: n3 (no Node object)."
  Active: TRUE InstancesReady — db-0 is ready on n1.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NoMargin — The group would lose quorum if n1 or n2 failed.
  OwnersSelected: FALSE ReplacementPending — Owner n3 no longer exists; n2 is cordoned. The owners are being changed.
votes:
  n1: "counted, ACTIVE Claimed"
  n2: "counted, IMPOSSIBLE Cordoned — Node n2 is cordoned: it counts toward quorum, but the group does not start there."
  n3: "missing, IMPOSSIBLE NodeMissing — Node n3 does not exist."
advice:
  - Let n2 take pods again — kubectl uncordon n2
look again: on the next event
