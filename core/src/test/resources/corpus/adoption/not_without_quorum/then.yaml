steps:
  - write group record: "Found: db-0 runs, and never passed the gate"
    epoch: 0
    owners: "n202, n208, n214"
    claim: none
    instances:
      - "db-0 on n208, found, admitted"
verdict: "NO — 1 of 3 owners online, 2 needed; missing: n202 (Lease silent), n214 (Lease silent)"
active: "nowhere, epoch 0"
resources: []
conditions:
  Ready: "FALSE VotesMissing — 1 of 3 owners online, 2 needed; missing: n202 (Lease silent), n214 (Lease silent)"
  Quorate: "FALSE VotesMissing — 1 of 3 owners online, 2 needed; missing: n202 (Lease silent), n214 (Lease silent)"
  Active: "FALSE Suspended — no quorum: 1 of 3 owners online, 2 needed; missing: n202 (Lease silent), n214 (Lease silent)"
  Exclusive: "FALSE NotGated — db-0 on n208 never passed the gate and may run; it is adopted where it runs once it is alone on an online owner, else delete it"
  Suspended: FALSE StopNotProven — db-0 on n208 may be running; the stop is not proven yet
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "missing, IMPOSSIBLE NodeSilent — Lease silent; boot id boot-1"
  n208: "counted, READY Eligible"
  n214: "missing, IMPOSSIBLE NodeSilent — Lease silent; boot id boot-1"
not done:
  - "Start: Waiting — waits for quorum: 1 of 3 owners online, 2 needed; missing: n202 (Lease silent), n214 (Lease silent)"
  - "Start on n202: NodeSilent — Lease silent; boot id boot-1"
look again: 15s
