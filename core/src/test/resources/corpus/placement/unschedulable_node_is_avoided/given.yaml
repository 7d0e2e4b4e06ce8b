story: The scheduler finds no room on the claimed node.
proves: [P6]
group: {nodes: [n202, n208, n214]}
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202, unready
pods:
  db-0: unbound, held, epoch 1, unschedulable
