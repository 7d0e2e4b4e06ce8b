steps:
  - write group record: "GivenUp: The group skips epoch 1: it reserved capacity but claimed no node."
    epoch: 1
    owners: "n202, n208, n214"
    claim: none
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "nowhere, epoch 0"
resources:
  - "data: Waiting — spec.resources[data].readiness.expression cannot be evaluated: undeclared reference to 'objekt' (in container '') at character 1; correct it: what comes after data waits"
  - "db: db-0 Waiting — Resource db waits for these resources to be ready: data (spec.resources[data].readiness.expression cannot be evaluated: undeclared reference to 'objekt' (in container '') at character 1; correct it: what comes after data waits)."
conditions:
  Ready: "FALSE InvalidExpression — spec.resources[data].readiness.expression cannot be evaluated: undeclared reference to 'objekt' (in container '') at character 1; correct it: what comes after data waits"
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: "FALSE WaitsForResource — Resource db waits for these resources to be ready: data (spec.resources[data].readiness.expression cannot be evaluated: undeclared reference to 'objekt' (in container '') at character 1; correct it: what comes after data waits)."
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: "TRUE InvalidExpression — spec.resources[data].readiness.expression cannot be evaluated: undeclared reference to 'objekt' (in container '') at character 1; correct it: what comes after data waits"
  ReadyToFailOver: FALSE NotActive — The group starts next on n202.
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start of db: WaitsForResource — Resource db waits for these resources to be ready: data (spec.resources[data].readiness.expression cannot be evaluated: undeclared reference to 'objekt' (in container '') at character 1; correct it: what comes after data waits)."
advice:
  - Correct the expression — kubectl edit rg orders-db -n shop
look again: 2s
