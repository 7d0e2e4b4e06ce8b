story: "A person chose the one of the earlier epoch: it runs on, under a new claim."
proves: [A7, I6]
group: {nodes: [n202, n208, n214]}
record:
  epoch: 4
  instances:
  - db-a on n202, epoch 3
  - db-b on n208, epoch 4, stopped by StopProof
pods:
  db-a: on n202, held, epoch 3, ready
workload: Deployment db
