story: "Two pods of one workload run under the same claim on the same node."
proves: [A2]
group: {nodes: [n202, n208, n214]}
record:
  epoch: 3
  claim: held n202
  instances:
  - db-a on n202
  - db-b on n202
pods:
  db-a: on n202, held, epoch 3, ready
  db-b: on n202, held, epoch 3, ready
workload: Deployment db
