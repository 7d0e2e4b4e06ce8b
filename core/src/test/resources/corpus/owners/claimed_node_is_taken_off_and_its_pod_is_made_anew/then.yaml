steps:
  - write group record: "Released: The group released its claim on n202 because n202 was removed from spec.nodes (OwnerRemoved)."
    epoch: 1
    owners: "n208, n214"
    claim: released n202 in boot-1 because OwnerRemoved
    instances:
      - "db-0 on n202, epoch 1, admitted"
verdict: YES — The group has 2 of 2 owners online and needs 2.
active: "n202, epoch 1"
resources:
  - "main: db-0 Starting"
conditions:
  Ready: "FALSE Cordoned — The group is down because these owners are cordoned, and no other can run it: n208, n214. Run `kubectl uncordon n208`, or add another node to spec.nodes."
  Quorate: TRUE Majority — The group has 2 of 2 owners online and needs 2.
  Active: FALSE OwnerRemoved — The group has claimed n202 but cannot start a pod there. Node n202 is no longer in spec.nodes.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: "TRUE Cordoned — The group is down because these owners are cordoned, and no other can run it: n208, n214. Run `kubectl uncordon n208`, or add another node to spec.nodes."
  ReadyToFailOver: "FALSE NoMargin — The group would lose quorum if n208 or n214 failed. A group of two nodes needs both. Add a third node to spec.nodes or spec.quorum.voters, or set spec.quorum.witness to ControlPlane, or spec.quorum.rule to AtLeastOne."
votes:
  n208: "counted, IMPOSSIBLE Cordoned — Node n208 is cordoned: it counts toward quorum, but the group does not start there."
  n214: "counted, IMPOSSIBLE Cordoned — Node n214 is cordoned: it counts toward quorum, but the group does not start there."
not done:
  - "Start of main: OwnerRemoved — The group has claimed n202 but cannot start a pod there. Node n202 is no longer in spec.nodes."
  - "Start on n208: Cordoned — Node n208 is cordoned: it counts toward quorum, but the group does not start there."
  - "Start on n214: Cordoned — Node n214 is cordoned: it counts toward quorum, but the group does not start there."
advice:
  - Let n208 take pods again — kubectl uncordon n208
  - Let n214 take pods again — kubectl uncordon n214
look again: 15s
