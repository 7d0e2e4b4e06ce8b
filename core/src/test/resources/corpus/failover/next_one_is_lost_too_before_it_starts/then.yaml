steps:
  - write group record: "Released: The group released its claim on n208 because n208 stopped responding (NodeSilent)."
    epoch: 2
    owners: "n202, n208, n214"
    claim: released n208 in boot-1 because NodeSilent
    instances:
      - "db-0 on n202, epoch 1, stopped by OutOfService"
      - "db-0/b on n208, epoch 2, admitted"
verdict: "YES — The group has 1 of 3 owners online and needs 1. Missing: n202 (no heartbeats), n208 (no heartbeats)."
active: "n208, epoch 2"
resources:
  - "main: db-0 Starting"
conditions:
  Ready: FALSE NodeSilent — Node n208 sends no heartbeats (Lease renewals). Node n208 was declared down at 2026-11-23T11:59:00Z.
  Quorate: "TRUE AtLeastOne — The group has 1 of 3 owners online and needs 1. Missing: n202 (no heartbeats), n208 (no heartbeats)."
  Active: UNKNOWN NodeSilent — Node n208 sends no heartbeats (Lease renewals). Node n208 was declared down at 2026-11-23T11:59:00Z.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NoMargin — The group would lose quorum if n214 failed.
votes:
  n202: "missing, IMPOSSIBLE NodeSilent — Node n202 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
  n208: "missing, IMPOSSIBLE NodeSilent — Node n208 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
  n214: "counted, READY Eligible"
not done:
  - "Start of main: NodeSilent — The group has claimed n208 but cannot start a pod there. Node n208 sends no heartbeats (Lease renewals)."
  - "Start on n202: NodeSilent — Node n202 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
advice:
  - Repair n202 — kubectl describe node n202
  - Repair n208 — kubectl describe node n208
look again: 15s
