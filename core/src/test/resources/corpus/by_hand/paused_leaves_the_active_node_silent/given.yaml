story: "The active node is silent and could be fenced: a paused group does nothing about it."
group: {nodes: [n202, n208, n214], run: Paused}
nodes:
  n202: silent 25s, record down, fenceable
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
