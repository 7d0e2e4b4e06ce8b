steps:
  - write group record: "Start: Starting the group on n214 under epoch 1 because it is the first eligible owner (FirstEligibleOwner)."
    epoch: 1
    owners: "n202, n208, n214"
    claim: held n214 in boot-1 because FirstEligibleOwner
    instances:
      - "db-0 on n214, epoch 1, admitted"
    history:
      - 1 Start to n214 because FirstEligibleOwner
verdict: "YES — The group has 1 of 3 owners online and needs 1. Missing: n202 (no heartbeats), n208 (no heartbeats)."
active: "nowhere, epoch 0"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: FALSE Starting — db-0 is being released from the scheduling gate.
  Quorate: "TRUE AtLeastOne — The group has 1 of 3 owners online and needs 1. Missing: n202 (no heartbeats), n208 (no heartbeats)."
  Active: FALSE Starting — db-0 is being released from the scheduling gate.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive — The group starts next on n214.
votes:
  n202: "missing, IMPOSSIBLE NodeSilent — Node n202 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
  n208: "missing, IMPOSSIBLE NodeSilent — Node n208 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
  n214: "counted, READY Eligible"
not done:
  - "Start on n202: NodeSilent — Node n202 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
  - "Start on n208: NodeSilent — Node n208 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
advice:
  - Repair n202 — kubectl describe node n202
  - Repair n208 — kubectl describe node n208
look again: 15s
