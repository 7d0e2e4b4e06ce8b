steps:
  - write group record: "Found: copy runs, and never passed the gate"
    epoch: 1
    owners: "n202, n208, n214"
    claim: held n202 in boot-1 because FirstEligibleOwner
    instances:
      - "db-0 on n202, epoch 1, admitted"
      - "copy on n208, found, admitted"
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "n202, epoch 1"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: "FALSE NotGated — copy on n208 never passed the gate and may run; it is adopted where it runs once it is alone on an online owner, else delete it"
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: TRUE InstancesReady — db-0 is ready on n202
  Exclusive: "FALSE NotGated — copy on n208 never passed the gate and may run; it is adopted where it runs once it is alone on an online owner, else delete it"
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NotGated — if n202 were lost, the group could not start: nothing is started beside copy on n208, which never passed the gate"
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start: NotGated — nothing is started beside copy on n208, which never passed the gate"
look again: 15s
