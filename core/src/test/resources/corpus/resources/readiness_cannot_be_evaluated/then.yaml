steps:
  - write group record: "GivenUp: nothing is claimed under epoch 1"
    epoch: 1
    owners: "n202, n208, n214"
    claim: none
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "nowhere, epoch 0"
resources:
  - "data: Waiting — spec.resources[data].readiness.expression cannot be evaluated: undeclared reference to 'objekt' (in container '') at character 1; correct it: what comes after data waits"
  - "db: db-0 Waiting — db starts after data (spec.resources[data].readiness.expression cannot be evaluated: undeclared reference to 'objekt' (in container '') at character 1; correct it: what comes after data waits)"
conditions:
  Ready: "FALSE InvalidExpression — spec.resources[data].readiness.expression cannot be evaluated: undeclared reference to 'objekt' (in container '') at character 1; correct it: what comes after data waits"
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: "FALSE WaitsForResource — db starts after data (spec.resources[data].readiness.expression cannot be evaluated: undeclared reference to 'objekt' (in container '') at character 1; correct it: what comes after data waits)"
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: "TRUE InvalidExpression — spec.resources[data].readiness.expression cannot be evaluated: undeclared reference to 'objekt' (in container '') at character 1; correct it: what comes after data waits"
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start of db: WaitsForResource — db starts after data (spec.resources[data].readiness.expression cannot be evaluated: undeclared reference to 'objekt' (in container '') at character 1; correct it: what comes after data waits)"
look again: 2s
