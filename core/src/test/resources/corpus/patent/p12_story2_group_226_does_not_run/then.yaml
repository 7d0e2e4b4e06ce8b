steps:
  - write group record: "Released: the claim on n208 ends, QuorumLost"
    epoch: 1
    owners: "n208, n210, n212"
    claim: released n208 in boot-1 because QuorumLost
    instances:
      - "db-0 on n208, epoch 1, admitted"
verdict: "NO — 1 of 3 owners online, 2 needed; missing: n210 (Lease silent), n212 (Lease silent)"
active: "n208, epoch 1"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: "FALSE VotesMissing — 1 of 3 owners online, 2 needed; missing: n210 (Lease silent), n212 (Lease silent)"
  Quorate: "FALSE VotesMissing — 1 of 3 owners online, 2 needed; missing: n210 (Lease silent), n212 (Lease silent)"
  Active: TRUE InstancesReady — db-0 is ready on n208
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE StopNotProven — db-0 on n208 may be running; the stop is not proven yet
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NotQuorate — 1 of 3 owners online, 2 needed; missing: n210 (Lease silent), n212 (Lease silent)"
votes:
  n208: "counted, ACTIVE Claimed"
  n210: "missing, IMPOSSIBLE NodeSilent — Lease silent; boot id boot-1"
  n212: "missing, IMPOSSIBLE NodeSilent — Lease silent; boot id boot-1"
not done:
  - "Start: Waiting — waits for quorum: 1 of 3 owners online, 2 needed; missing: n210 (Lease silent), n212 (Lease silent)"
look again: 15s
