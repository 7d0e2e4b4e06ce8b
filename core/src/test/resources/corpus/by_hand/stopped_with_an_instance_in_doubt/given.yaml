story: "The node went silent before the stop was proven: the group is not said to be stopped."
proves: [I1]
group: {nodes: [n202, n208, n214], run: Stopped}
nodes:
  n202: silent 25s, record down
record:
  epoch: 1
  claim: released n202 because Stopped
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready, deleted
