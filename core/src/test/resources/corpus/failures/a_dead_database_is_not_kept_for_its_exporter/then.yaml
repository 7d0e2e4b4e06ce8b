steps:
  - write group record: "Released: the claim on n202 ends, ApplicationFailures"
    epoch: 2
    owners: "n202, n208, n214"
    claim: released n202 in boot-1 because ApplicationFailures
    instances:
      - "db db-0 on n202, epoch 2, admitted"
      - "exporter exporter-0 on n202, epoch 2, admitted"
    avoided:
      - "n202 until 2026-11-23T12:30:00Z, 3 failures of db since 2026-11-23T11:57:00Z"
    history:
      - 2 Failover from n208 to n202 because ApplicationFailures
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "n202, epoch 2"
resources:
  - "db: db-0 Starting"
  - "exporter: exporter-0 Ready"
conditions:
  Ready: "FALSE InstanceNotReady — db-0 on n202 is not ready; it stays there: a Relocation moves it, or spec.failover.notReadyFor"
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: "FALSE InstanceNotReady — db-0 on n202 is not ready; it stays there: a Relocation moves it, or spec.failover.notReadyFor"
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NoFencing — if n202 were lost, only a person could say that it is off: declare a FencingMethod that selects it"
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
look again: 15s
