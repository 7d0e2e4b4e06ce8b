story: "Rebuilt with two instances, and the group is to be stopped: both are."
proves: [A7]
group: {nodes: [n202, n208, n214], run: Stopped}
record:
  epoch: 4
  instances:
  - db-a on n202, epoch 3
  - db-b on n208, epoch 4
pods:
  db-a: on n202, held, epoch 3, ready
  db-b: on n208, held, epoch 4, ready
workload: Deployment db
