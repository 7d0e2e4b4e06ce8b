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
  Ready: FALSE OwnerRemoved — The group has claimed n202 but cannot start a pod there. Node n202 is no longer in spec.nodes.
  Quorate: TRUE Majority — The group has 2 of 2 owners online and needs 2.
  Active: FALSE OwnerRemoved — The group has claimed n202 but cannot start a pod there. Node n202 is no longer in spec.nodes.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NoMargin — The group would lose quorum if n208 or n214 failed. A group of two nodes needs both. Add a third node to spec.nodes or spec.quorum.voters, or set spec.quorum.witness to ControlPlane, or spec.quorum.rule to AtLeastOne."
votes:
  n208: "counted, DELAYED NotSchedulable — The group's pods cannot be scheduled on n208 (taint a=b:NoSchedule is not tolerated)."
  n214: "counted, DELAYED NotSchedulable — The group's pods cannot be scheduled on n214 (taint a=b:NoSchedule is not tolerated)."
not done:
  - "Start of main: OwnerRemoved — The group has claimed n202 but cannot start a pod there. Node n202 is no longer in spec.nodes."
  - "Start on n208: NotSchedulable — The group's pods cannot be scheduled on n208 (taint a=b:NoSchedule is not tolerated)."
  - "Start on n214: NotSchedulable — The group's pods cannot be scheduled on n214 (taint a=b:NoSchedule is not tolerated)."
advice:
  - "Make sure that n208 suits the pod, or add such a node to spec.nodes — kubectl describe node n208"
  - "Make sure that n214 suits the pod, or add such a node to spec.nodes — kubectl describe node n214"
look again: 15s
