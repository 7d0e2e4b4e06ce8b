story: "Two run on two nodes, and the claim names one of them: the other one is stopped."
group: {nodes: [n202, n208, n214]}
record:
  epoch: 3
  claim: held n202
  instances:
  - db-a on n202
  - db-b on n208, epoch 2
pods:
  db-a: on n202, held, epoch 3, ready
  db-b: on n208, held, epoch 2, ready
workload: Deployment db
