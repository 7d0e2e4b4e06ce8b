steps:
  - write group record: "Move: Moving the group from n202 to n208 under epoch 2 because n202 was cordoned (Cordoned)."
    epoch: 2
    owners: "n202, n208, n214"
    claim: held n208 in boot-1 because Cordoned
    instances:
      - "db-0/2 on n208, epoch 2, admitted"
    history:
      - 2 Move from n202 to n208 because Cordoned
verdict: "YES — The group has 2 of 3 owners online and needs 2. Missing: n202 (no heartbeat seen yet)."
active: "nowhere, epoch 1"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: FALSE Starting — db-0 is being released from the scheduling gate.
  Quorate: "TRUE Majority — The group has 2 of 3 owners online and needs 2. Missing: n202 (no heartbeat seen yet)."
  Active: FALSE Starting — db-0 is being released from the scheduling gate.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive — The group starts next on n208.
votes:
  n202: "missing, IMPOSSIBLE Unproven — Node n202 has not sent a heartbeat (Lease renewal) since the operator began watching. Its boot ID is boot-1."
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start on n202: Unproven — Node n202 has not sent a heartbeat (Lease renewal) since the operator began watching. Its boot ID is boot-1."
look again: 15s
