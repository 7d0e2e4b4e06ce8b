story: "Stopped by hand: of two the later one has gone, the earlier one is in doubt. What starts next is no failover."
proves: [A7]
group: {nodes: [n202, n208, n214], run: Stopped}
nodes:
  n202: silent 40s
record:
  epoch: 4
  instances:
  - db-a on n202, epoch 3
pods:
  db-a: on n202, held, epoch 3, deleted, running
workload: Deployment db
