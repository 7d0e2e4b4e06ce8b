steps:
  - write group record: "Released: the claim on n202 ends, Remediation"
    epoch: 1
    owners: "n202, n208, n214"
    claim: released n202 in boot-1 because Remediation
    instances:
      - "db-0 on n202, epoch 1, admitted"
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "n202, epoch 1"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: TRUE Active — active on n202 under epoch 1
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: TRUE InstancesReady — db-0 is ready on n202
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE PodRefused — if n202 were lost, the next pod would be refused: failed calling webhook t08.example.com"
votes:
  n202: "counted, ACTIVE Remediation — to be rebooted or switched off by SelfNodeRemediation medik8s/n202-x7k2p; serves again once that object is deleted"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
look again: 15s
