story: "A paused group is deleted: it is released like any other."
group: {nodes: [n202, n208, n214], run: Paused, deleting: true}
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
