steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n202, epoch 1"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: TRUE Active — The group is active on n202 under epoch 1.
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: TRUE InstancesReady — db-0 is ready on n202.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "UNKNOWN NotVerified — If n202 fails, the group tries n208 once n202 is fenced. Node n208 has too little cpu for all groups that could move there from n202."
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
look again: on the next event
