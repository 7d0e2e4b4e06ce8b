story: "Of two that run nothing says which is right, and somebody mistypes the owners: under the new list neither would have a right."
proves: [A7, A10]
group: {nodes: [n302, n308, n314]}
nodes:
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
  db-a: on n202, held, epoch 3, ready
  db-b: on n208, held, epoch 4, ready
workload: Deployment db
