story: "Two run and nothing says which is right. Quorum is lost, and onLoss is Freeze: both are left alone, and a person is asked."
group: {nodes: [n202, n208, n214], onLoss: Freeze}
nodes:
  n208: silent 25s
  n214: silent 25s
record:
  epoch: 4
  instances:
  - db-a on n202, epoch 3
  - db-b on n208, epoch 4
pods:
  db-a: on n202, held, epoch 3, ready
  db-b: on n208, held, epoch 4, ready
workload: Deployment db
