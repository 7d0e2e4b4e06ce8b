story: The claim is given up first.
group: {nodes: [n202, n208, n214], run: Stopped}
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
