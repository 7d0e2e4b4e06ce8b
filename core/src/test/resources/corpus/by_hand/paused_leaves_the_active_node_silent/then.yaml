steps: []
verdict: "YES — 2 of 3 owners online, 2 needed; missing: n202 (Lease silent)"
active: "n202, epoch 1"
resources:
  - "main: db-0 InDoubt"
conditions:
  Ready: "FALSE NodeSilent — n202 sends no heartbeats; spec.run is Paused: nothing is started, stopped or moved"
  Quorate: "TRUE Majority — 2 of 3 owners online, 2 needed; missing: n202 (Lease silent)"
  Active: "UNKNOWN NodeSilent — n202 sends no heartbeats; spec.run is Paused: nothing is started, stopped or moved"
  Exclusive: FALSE EvidenceMissing — db-0 may still run on n202 (Lease silent).
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE Paused — spec.run is not Always: nothing is moved"
votes:
  n202: "missing, IMPOSSIBLE NodeSilent — Lease silent; boot id boot-1"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-0 on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start: Paused — spec.run is Paused: nothing is started, stopped or moved"
look again: on the next event
