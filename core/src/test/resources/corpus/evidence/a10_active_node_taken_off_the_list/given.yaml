story: To take the active node off the list is a move.
proves: [A10]
group: {nodes: [n208, n210, n214]}
nodes:
  n202: online
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
