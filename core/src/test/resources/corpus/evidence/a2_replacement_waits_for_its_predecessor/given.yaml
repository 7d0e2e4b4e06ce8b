story: A ReplicaSet made the next pod beside the terminating one, on the same node.
proves: [A2]
group: {nodes: [n202, n208, n214]}
record:
  epoch: 1
  claim: held n202
  instances:
  - db-a on n202
pods:
  db-a: on n202, held, epoch 1, deleted, running
  db-b: gated
workload: Deployment db
