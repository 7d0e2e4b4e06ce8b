steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n202, epoch 1"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: TRUE Active — The group is active on n202 under epoch 1.
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: "TRUE InstancesReady — db-0 is ready on n202. Move (Remediation) is on hold. No owner can take over. Node n208 is cordoned: it counts toward quorum, but the group does not start there. Node n214 is about to be rebooted or powered off by SelfNodeRemediation medik8s/n214-x7k2p. It becomes eligible again once that object is deleted."
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NoSuccessor — If n202 failed, no other owner could take over. Node n208 is cordoned: it counts toward quorum, but the group does not start there. Node n214 is about to be rebooted or powered off by SelfNodeRemediation medik8s/n214-x7k2p. It becomes eligible again once that object is deleted."
votes:
  n202: "counted, ACTIVE Remediation — Node n202 is about to be rebooted or powered off by SelfNodeRemediation medik8s/n202-x7k2p. It becomes eligible again once that object is deleted."
  n208: "counted, IMPOSSIBLE Cordoned — Node n208 is cordoned: it counts toward quorum, but the group does not start there."
  n214: "counted, IMPOSSIBLE Remediation — Node n214 is about to be rebooted or powered off by SelfNodeRemediation medik8s/n214-x7k2p. It becomes eligible again once that object is deleted."
not done:
  - "Move (Remediation): NoEligibleOwner — No owner can take over. Node n208 is cordoned: it counts toward quorum, but the group does not start there. Node n214 is about to be rebooted or powered off by SelfNodeRemediation medik8s/n214-x7k2p. It becomes eligible again once that object is deleted."
advice:
  - Let n208 take pods again — kubectl uncordon n208
look again: 15s
