story: "The instance is ready for the first time: the record notes when, which ends the failover's time."
group: {nodes: [n202, n208, n214]}
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202, unready
pods:
  db-0: on n202, held, epoch 1, ready
