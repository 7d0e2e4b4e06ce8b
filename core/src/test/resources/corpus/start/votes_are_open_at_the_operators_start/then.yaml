steps: []
verdict: "OPEN — 1 of 3 owners online, 2 needed; missing: n208 (no Lease renewal seen yet), n214 (no Lease renewal seen yet)"
active: "nowhere, epoch 0"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: "FALSE Waiting — waits for quorum: 1 of 3 owners online, 2 needed; missing: n208 (no Lease renewal seen yet), n214 (no Lease renewal seen yet)"
  Quorate: "UNKNOWN OperatorBlind — 1 of 3 owners online, 2 needed; missing: n208 (no Lease renewal seen yet), n214 (no Lease renewal seen yet); nothing is started or stopped until that is decided"
  Active: "FALSE Waiting — waits for quorum: 1 of 3 owners online, 2 needed; missing: n208 (no Lease renewal seen yet), n214 (no Lease renewal seen yet)"
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE OperatorBlind
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, READY Eligible"
  n208: "missing, IMPOSSIBLE Unproven — no Lease renewal seen yet; boot id boot-1"
  n214: "missing, IMPOSSIBLE Unproven — no Lease renewal seen yet; boot id boot-1"
not done:
  - "Start: Waiting — waits for quorum: 1 of 3 owners online, 2 needed; missing: n208 (no Lease renewal seen yet), n214 (no Lease renewal seen yet)"
look again: 15s
