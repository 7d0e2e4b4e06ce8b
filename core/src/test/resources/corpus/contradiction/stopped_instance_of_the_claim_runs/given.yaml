story: "The record calls the claimed instance stopped, and its pod was never deleted: it counts as running, and goes on."
proves: [A6]
group: {nodes: [n202, n208, n214]}
record:
  epoch: 3
  claim: held n202
  instances:
  - db-0 on n202, stopped by OutOfService
pods:
  db-0: on n202, held, epoch 3, ready
