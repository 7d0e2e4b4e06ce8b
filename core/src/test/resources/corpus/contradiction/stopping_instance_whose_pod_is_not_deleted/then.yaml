steps: []
verdict: "YES — 2 of 3 owners online, 2 needed; missing: n202 (Lease silent)"
active: "n202, epoch 1"
resources:
  - "main: db-0 InDoubt"
conditions:
  Ready: "FALSE NoEligibleOwner — n202 is lost, and the group cannot start elsewhere: no owner can take over: n202 (Lease silent; boot id boot-1), n208 (cordoned: votes, but is not made active), n214 (cordoned: votes, but is not made active)"
  Quorate: "TRUE Majority — 2 of 3 owners online, 2 needed; missing: n202 (Lease silent)"
  Active: "UNKNOWN NodeSilent — n202 sends no heartbeats; no owner can take over: n202 (Lease silent; boot id boot-1), n208 (cordoned: votes, but is not made active), n214 (cordoned: votes, but is not made active)"
  Exclusive: FALSE EvidenceMissing — db-0 may still run on n202 (Lease silent).
  Suspended: FALSE Quorate
  Stalled: "TRUE NoEligibleOwner — n202 is lost, and the group cannot start elsewhere: no owner can take over: n202 (Lease silent; boot id boot-1), n208 (cordoned: votes, but is not made active), n214 (cordoned: votes, but is not made active)"
  ReadyToFailOver: FALSE NoMargin — the loss of n208 or n214 would cost the quorum
votes:
  n202: "missing, IMPOSSIBLE NodeSilent — Lease silent; boot id boot-1"
  n208: "counted, IMPOSSIBLE Cordoned — cordoned: votes, but is not made active"
  n214: "counted, IMPOSSIBLE Cordoned — cordoned: votes, but is not made active"
in doubt:
  - "db-0 on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Failover from n202: NoEligibleOwner — no owner can take over: n202 (Lease silent; boot id boot-1), n208 (cordoned: votes, but is not made active), n214 (cordoned: votes, but is not made active)"
look again: 15s
