story: The active node is declared off, and its Lease is not silent yet.
proves: [A9]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: silent 5s, out-of-service
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
