story: "A person stopped one of the two: the other one is claimed where it runs."
proves: [A7, I6]
group: {nodes: [n202, n208, n214]}
nodes:
  n208: online, allotted 4
record:
  epoch: 4
  instances:
  - db-a on n202, epoch 3, stopped by StopProof
  - db-b on n208, epoch 4
pods:
  db-b: on n208, held, epoch 4, ready
workload: Deployment db
