steps: []
verdict: YES — The group has 2 of 2 owners online and needs 2.
active: "n202, epoch 1"
resources:
  - "db: db-0 Ready"
  - "exporter: exporter-0 Waiting"
conditions:
  Ready: "FALSE Cordoned — The group has claimed n202 but cannot start a pod there. Node n202 is cordoned: it counts toward quorum, but the group does not start there."
  Quorate: TRUE Majority — The group has 2 of 2 owners online and needs 2.
  Active: "FALSE Cordoned — The group has claimed n202 but cannot start a pod there. Node n202 is cordoned: it counts toward quorum, but the group does not start there."
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NoMargin — The group would lose quorum if n202 or n208 failed. A group of two nodes needs both. Add a third node to spec.nodes or spec.quorum.voters, or set spec.quorum.witness to ControlPlane, or spec.quorum.rule to AtLeastOne."
votes:
  n202: "counted, ACTIVE Cordoned — Node n202 is cordoned. Running pods stay there; once they are drained or deleted, the group starts on another owner."
  n208: "counted, READY Eligible"
not done:
  - "Start of exporter: Cordoned — The group has claimed n202 but cannot start a pod there. Node n202 is cordoned: it counts toward quorum, but the group does not start there."
  - "Move (Cordoned): FenceUnderWay — NodeFence fence-n208 is still in progress and may power off n208."
look again: 15s
