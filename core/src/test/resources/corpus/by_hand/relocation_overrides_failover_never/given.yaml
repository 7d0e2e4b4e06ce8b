story: "Failover is Never: a person may move the group all the same."
group: {nodes: [n202, n208, n214], failover: Never}
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
relocations:
- maintenance to n208 for 30m
