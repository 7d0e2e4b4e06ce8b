story: "The stay on n208 is over, failback is Never: the group remains."
group: {nodes: [n202, n208, n214]}
record:
  epoch: 2
  claim: held n208
  instances:
  - db-0 on n208
pods:
  db-0: on n208, held, epoch 2, ready
relocations:
- maintenance to n208 for -5m
