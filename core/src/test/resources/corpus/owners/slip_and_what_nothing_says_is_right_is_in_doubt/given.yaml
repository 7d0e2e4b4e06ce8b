story: "Of two that may run one was deleted, and its node is silent: the owners are mistyped as well, and what helps first is a fence."
proves: [A7, A10]
group: {nodes: [n302, n308, n314]}
nodes:
  n202: silent 40s
  n302: missing
  n308: missing
  n314: missing
record:
  owners: [n202, n208, n214]
  epoch: 4
  instances:
  - db-a on n202, epoch 3
  - db-b on n208, epoch 4
pods:
  db-a: on n202, held, epoch 3, deleted, running
  db-b: on n208, held, epoch 4, ready
workload: Deployment db
