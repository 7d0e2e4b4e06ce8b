steps:
  - write group record: "Start: Starting the group on n202 under epoch 1 because it is the first eligible owner (FirstEligibleOwner)."
    epoch: 1
    owners: "n202, n208, n214"
    claim: held n202 in boot-1 because FirstEligibleOwner
    instances:
      - "db db-0 on n202, epoch 1, admitted"
    history:
      - 1 Start to n202 because FirstEligibleOwner
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "nowhere, epoch 0"
resources:
  - "db: db-0 Waiting"
  - "cache: cache-0 Waiting — Resource cache waits for these resources to be ready: db."
  - "web: web-0 Waiting — Resource web waits for these resources to be ready: db, cache."
conditions:
  Ready: FALSE Starting — db-0 is being released from the scheduling gate.
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: FALSE Starting — db-0 is being released from the scheduling gate.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive — The group starts next on n202.
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start of cache: WaitsForResource — Resource cache waits for these resources to be ready: db."
  - "Start of web: WaitsForResource — Resource web waits for these resources to be ready: db, cache."
look again: 15s
