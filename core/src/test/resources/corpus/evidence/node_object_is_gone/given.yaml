story: The active node and its Node object are gone.
proves: [B5]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: missing
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
