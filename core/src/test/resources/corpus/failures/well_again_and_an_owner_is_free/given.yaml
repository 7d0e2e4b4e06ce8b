story: "Three failures, an hour ago, when nobody could follow. It has been well since: that an owner is free now is no reason to stop it."
group: {nodes: [n202, n208, n214], failures: "3 in 1h, avoid 30m"}
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202, restarts 3
  failures:
  - "main on n202: 58m 57m 56m"
pods:
  db-0: on n202, held, epoch 1, ready, restarts 3
