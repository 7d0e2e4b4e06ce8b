steps:
  - write group record: "Released: The group released its claim on n202 because a Relocation requested a move (Relocation)."
    epoch: 1
    owners: "n202, n208, n214"
    claim: released n202 in boot-1 because Relocation
    instances:
      - "db-0 on n202, epoch 1, stopped by StopProof"
      - "db-0/b on n202, epoch 1, admitted"
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n202, epoch 1"
resources:
  - "main: db-0 Starting"
conditions:
  Ready: FALSE Starting — db-0 is starting on n202.
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: FALSE Starting — db-0 is starting on n202.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NoFencing — If n202 failed, an administrator would have to confirm that it is powered off. Create a FencingMethod that selects the node."
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
advice:
  - Check which nodes can be fenced — kubectl get fencingmethods -o wide
relocations:
  - maintenance WAITING — The group is moving.
look again: 15s
