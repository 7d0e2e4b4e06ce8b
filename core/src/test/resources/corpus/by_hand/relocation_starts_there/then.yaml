steps:
  - write group record: "Move: Moving the group from n202 to n208 under epoch 2 because a Relocation requested a move (Relocation)."
    epoch: 2
    owners: "n202, n208, n214"
    claim: held n208 in boot-1 because Relocation
    instances:
      - "db-0/b on n208, epoch 2, admitted"
    history:
      - "2 Move from n202 to n208 because Relocation, proven by StopProof"
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "nowhere, epoch 1"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: FALSE Starting — db-0 is being released from the scheduling gate.
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: FALSE Starting — db-0 is being released from the scheduling gate.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive — The group starts next on n208.
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start on n202: Relocation — A Relocation requests n208."
relocations:
  - maintenance WAITING — The group is moving.
look again: 15s
