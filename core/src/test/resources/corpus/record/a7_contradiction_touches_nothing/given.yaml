story: "Rebuilt with two instances: nothing is started, nothing is stopped."
proves: [A7]
group: {nodes: [n202, n208, n214]}
record:
  epoch: 4
  instances:
  - db-a on n202, epoch 3
  - db-b on n208, epoch 4
pods:
  db-a: on n202, held, epoch 3, ready
  db-b: on n208, held, epoch 4, ready
workload: Deployment db
