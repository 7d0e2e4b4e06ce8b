steps:
  - write group record: "Released: the claim on n202 ends, Stopped"
    epoch: 1
    owners: "n202, n208, n214"
    claim: released n202 in boot-1 because Stopped
    instances:
      - "db-0 on n202, epoch 1, admitted"
verdict: "NO — 1 of 3 owners online, 2 needed; missing: n208 (Lease silent), n214 (Lease silent)"
active: "n202, epoch 1"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: "FALSE VotesMissing — 1 of 3 owners online, 2 needed; missing: n208 (Lease silent), n214 (Lease silent)"
  Quorate: "FALSE VotesMissing — 1 of 3 owners online, 2 needed; missing: n208 (Lease silent), n214 (Lease silent)"
  Active: TRUE InstancesReady — db-0 is ready on n202
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: "FALSE Frozen — onLoss is Freeze: what runs is left alone, nothing is started or moved"
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE Stopped — spec.run is not Always: nothing is moved"
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "missing, IMPOSSIBLE NodeSilent — Lease silent; boot id boot-1"
  n214: "missing, IMPOSSIBLE NodeSilent — Lease silent; boot id boot-1"
not done:
  - "Start: Stopped — spec.run is Stopped; not proven stopped yet: db-0"
look again: on the next event
