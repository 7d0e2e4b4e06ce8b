steps:
  - write group record: "Released: the claim on n202 ends, InstanceNotReady"
    epoch: 1
    owners: "n202, n208, n214"
    claim: released n202 in boot-1 because InstanceNotReady
    instances:
      - "db db-0 on n202, epoch 1, admitted"
      - "exporter exporter-0 on n202, epoch 1, admitted"
    avoided:
      - "n202 until 2026-11-23T12:05:00Z, InstanceNotReady: exporter-0 was not ready for longer than failover.notReadyFor"
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "n202, epoch 1"
resources:
  - "db: db-0 Ready"
  - "exporter: exporter-0 Starting"
conditions:
  Ready: FALSE InstanceNotReady — exporter-0 on n202 is not ready
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: FALSE InstanceNotReady — exporter-0 on n202 is not ready
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NoFencing — if n202 were lost, only a person could say that it is off: declare a FencingMethod that selects it"
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
look again: 15s
