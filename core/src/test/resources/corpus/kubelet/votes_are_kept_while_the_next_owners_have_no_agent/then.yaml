steps: []
verdict: "YES — The group has 2 of 3 owners online and needs 2. Missing: n202 (no heartbeats)."
active: "n202, epoch 1"
resources:
  - "main: db-0 InDoubt"
conditions:
  Ready: FALSE NodeSilent — Node n202 sends no heartbeats (Lease renewals). Node n202 was declared down at 2026-11-23T11:59:00Z. No owner can take over. Node n202 sends no heartbeats (Lease renewals). Its boot ID is boot-1. The agent on n208 does not report to the operator. Check the pods of the DaemonSet quorate-agent. The agent on n214 does not report to the operator. Check the pods of the DaemonSet quorate-agent.
  Quorate: "TRUE Majority — The group has 2 of 3 owners online and needs 2. Missing: n202 (no heartbeats)."
  Active: UNKNOWN NodeSilent — Node n202 sends no heartbeats (Lease renewals). Node n202 was declared down at 2026-11-23T11:59:00Z. No owner can take over. Node n202 sends no heartbeats (Lease renewals). Its boot ID is boot-1. The agent on n208 does not report to the operator. Check the pods of the DaemonSet quorate-agent. The agent on n214 does not report to the operator. Check the pods of the DaemonSet quorate-agent.
  Exclusive: FALSE EvidenceMissing — db-0 may still be running on n202 (no heartbeats).
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NoMargin — The group would lose quorum if n208 or n214 failed.
votes:
  n202: "missing, IMPOSSIBLE NodeSilent — Node n202 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
  n208: "counted, DELAYED NoAgent — The agent on n208 does not report to the operator. Check the pods of the DaemonSet quorate-agent."
  n214: "counted, DELAYED NoAgent — The agent on n214 does not report to the operator. Check the pods of the DaemonSet quorate-agent."
in doubt:
  - "db-0 on n202, settled by StopProof, NodeFenced, OutOfService, Attested, SelfFenced"
not done:
  - "Failover from n202: NoEligibleOwner — No owner can take over. Node n202 sends no heartbeats (Lease renewals). Its boot ID is boot-1. The agent on n208 does not report to the operator. Check the pods of the DaemonSet quorate-agent. The agent on n214 does not report to the operator. Check the pods of the DaemonSet quorate-agent."
advice:
  - Repair the agent on n208 — kubectl get pods -A -l app.kubernetes.io/name=quorate --field-selector spec.nodeName=n208
  - Repair the agent on n214 — kubectl get pods -A -l app.kubernetes.io/name=quorate --field-selector spec.nodeName=n214
  - Repair n202 — kubectl describe node n202
look again: 15s
