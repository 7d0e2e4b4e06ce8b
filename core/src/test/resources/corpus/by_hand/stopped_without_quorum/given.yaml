story: "The group is stopped by hand while it has no quorum: to stop needs none."
group: {nodes: [n202, n208, n214], run: Stopped, onLoss: Freeze}
nodes:
  n208: silent 25s, record down
  n214: silent 25s, record down
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
