story: The stop is under way on a node that answers.
group: {nodes: [n202, n208, n214], run: Stopped}
record:
  epoch: 1
  claim: released n202 because Stopped
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready, deleted
