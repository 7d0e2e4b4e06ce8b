steps:
  - write group record: "Released: The group released its claim on n202 because a remediation was about to reboot or power off n202 (Remediation)."
    epoch: 1
    owners: "n202, n208, n214"
    claim: released n202 in boot-1 because Remediation
    instances:
      - "db-0 on n202, epoch 1, admitted"
verdict: "YES — The group has 2 of 3 owners online and needs 2. Missing: n208 (no heartbeat seen yet)."
active: "n202, epoch 1"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: TRUE Active — The group is active on n202 under epoch 1.
  Quorate: "TRUE Majority — The group has 2 of 3 owners online and needs 2. Missing: n208 (no heartbeat seen yet)."
  Active: TRUE InstancesReady — db-0 is ready on n202.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NoMargin — The group would lose quorum if n202 or n214 failed.
votes:
  n202: "counted, ACTIVE Remediation — Node n202 is about to be rebooted or powered off by SelfNodeRemediation medik8s/n202-x7k2p. It becomes eligible again once that object is deleted."
  n208: "missing, IMPOSSIBLE Unproven — Node n208 has not sent a heartbeat (Lease renewal) since the operator began watching. Its boot ID is boot-1."
  n214: "counted, READY Eligible"
look again: 15s
