steps: []
verdict: "YES — The group has 2 of 3 owners online and needs 2. Missing: n214 (no heartbeats)."
active: "nowhere, epoch 0"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: FALSE NoEligibleOwner — No owner can take over. The group's pods cannot be scheduled on n202 (lacks the label disk=ssd). The group's pods cannot be scheduled on n208 (lacks the label disk=ssd). Node n214 sends no heartbeats (Lease renewals). Its boot ID is boot-1.
  Quorate: "TRUE Majority — The group has 2 of 3 owners online and needs 2. Missing: n214 (no heartbeats)."
  Active: FALSE NoEligibleOwner — No owner can take over. The group's pods cannot be scheduled on n202 (lacks the label disk=ssd). The group's pods cannot be scheduled on n208 (lacks the label disk=ssd). Node n214 sends no heartbeats (Lease renewals). Its boot ID is boot-1.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: TRUE NoEligibleOwner — No owner can take over. The group's pods cannot be scheduled on n202 (lacks the label disk=ssd). The group's pods cannot be scheduled on n208 (lacks the label disk=ssd). Node n214 sends no heartbeats (Lease renewals). Its boot ID is boot-1.
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, IMPOSSIBLE NotSchedulable — The group's pods cannot be scheduled on n202 (lacks the label disk=ssd)."
  n208: "counted, IMPOSSIBLE NotSchedulable — The group's pods cannot be scheduled on n208 (lacks the label disk=ssd)."
  n214: "missing, IMPOSSIBLE NodeSilent — Node n214 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
not done:
  - "Start: NoEligibleOwner — No owner can take over. The group's pods cannot be scheduled on n202 (lacks the label disk=ssd). The group's pods cannot be scheduled on n208 (lacks the label disk=ssd). Node n214 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
  - "Start on n202: NotSchedulable — The group's pods cannot be scheduled on n202 (lacks the label disk=ssd)."
  - "Start on n208: NotSchedulable — The group's pods cannot be scheduled on n208 (lacks the label disk=ssd)."
  - "Start on n214: NodeSilent — Node n214 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
advice:
  - "Make sure that n202 suits the pod, or add such a node to spec.nodes — kubectl describe node n202"
  - "Make sure that n208 suits the pod, or add such a node to spec.nodes — kubectl describe node n208"
  - Repair n214 — kubectl describe node n214
look again: 15s
