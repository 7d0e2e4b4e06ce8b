steps: []
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "n202, epoch 1"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: TRUE Active — active on n202 under epoch 1
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: "TRUE InstancesReady — db-0 is ready on n202; Move (Remediation): no owner can take over: n208 (cordoned: votes, but is not made active), n214 (to be rebooted or switched off by SelfNodeRemediation medik8s/n214-x7k2p; serves again once that object is deleted)"
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NoSuccessor — if n202 were lost, nobody could follow: n208 (cordoned: votes, but is not made active), n214 (to be rebooted or switched off by SelfNodeRemediation medik8s/n214-x7k2p; serves again once that object is deleted)"
votes:
  n202: "counted, ACTIVE Remediation — to be rebooted or switched off by SelfNodeRemediation medik8s/n202-x7k2p; serves again once that object is deleted"
  n208: "counted, IMPOSSIBLE Cordoned — cordoned: votes, but is not made active"
  n214: "counted, IMPOSSIBLE Remediation — to be rebooted or switched off by SelfNodeRemediation medik8s/n214-x7k2p; serves again once that object is deleted"
not done:
  - "Move (Remediation): NoEligibleOwner — no owner can take over: n208 (cordoned: votes, but is not made active), n214 (to be rebooted or switched off by SelfNodeRemediation medik8s/n214-x7k2p; serves again once that object is deleted)"
look again: 15s
