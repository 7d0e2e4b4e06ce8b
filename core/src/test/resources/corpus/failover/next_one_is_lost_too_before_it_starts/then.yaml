steps:
  - write group record: "Released: the claim on n208 ends, NodeSilent"
    epoch: 2
    owners: "n202, n208, n214"
    claim: released n208 in boot-1 because NodeSilent
    instances:
      - "db-0 on n202, epoch 1, stopped by OutOfService"
      - "db-0/b on n208, epoch 2, admitted"
verdict: "YES — 1 of 3 owners online, 1 needed; missing: n202 (Lease silent), n208 (Lease silent)"
active: "n208, epoch 2"
resources:
  - "main: db-0 Starting"
conditions:
  Ready: FALSE NodeSilent — n208 sends no heartbeats
  Quorate: "TRUE AtLeastOne — 1 of 3 owners online, 1 needed; missing: n202 (Lease silent), n208 (Lease silent)"
  Active: UNKNOWN NodeSilent — n208 sends no heartbeats
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NoMargin — the loss of n214 would cost the quorum
votes:
  n202: "missing, IMPOSSIBLE NodeSilent — Lease silent; boot id boot-1"
  n208: "missing, IMPOSSIBLE NodeSilent — Lease silent; boot id boot-1"
  n214: "counted, READY Eligible"
not done:
  - "Start of main: NodeSilent — n208 is claimed, and nothing is started there: Lease silent"
  - "Start on n202: NodeSilent — Lease silent; boot id boot-1"
look again: 15s
