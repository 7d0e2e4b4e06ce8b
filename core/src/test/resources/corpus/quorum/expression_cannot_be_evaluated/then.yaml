steps: []
verdict: "OPEN — The group has 3 of 3 owners online (spec.quorum.expression cannot be evaluated: undeclared reference to 'onlin' (in container '') at character 1; correct it: nothing is started or stopped for quorum until then)."
active: "n202, epoch 1"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: "FALSE InvalidExpression — spec.quorum.expression cannot be evaluated: undeclared reference to 'onlin' (in container '') at character 1; correct it: nothing is started or stopped for quorum until then"
  Quorate: "UNKNOWN InvalidExpression — The group has 3 of 3 owners online (spec.quorum.expression cannot be evaluated: undeclared reference to 'onlin' (in container '') at character 1; correct it: nothing is started or stopped for quorum until then). Nothing is started or stopped until it is clear whether the group has quorum."
  Active: TRUE InstancesReady — db-0 is ready on n202.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE InvalidExpression
  Stalled: "TRUE InvalidExpression — spec.quorum.expression cannot be evaluated: undeclared reference to 'onlin' (in container '') at character 1; correct it: nothing is started or stopped for quorum until then"
  ReadyToFailOver: "FALSE NotQuorate — The group has 3 of 3 owners online (spec.quorum.expression cannot be evaluated: undeclared reference to 'onlin' (in container '') at character 1; correct it: nothing is started or stopped for quorum until then)."
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start: Waiting — Nothing starts without quorum. The group has 3 of 3 owners online (spec.quorum.expression cannot be evaluated: undeclared reference to 'onlin' (in container '') at character 1; correct it: nothing is started or stopped for quorum until then)."
advice:
  - Correct the expression — kubectl edit rg orders-db -n shop
look again: 15s
