story: "As before, but nobody has to act."
group: {nodes: [n202, n208, n214]}
nodes:
  n202: unproven 0s, record down, fenceable
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
