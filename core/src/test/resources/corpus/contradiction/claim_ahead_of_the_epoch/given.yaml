story: "The record says epoch 3, its claim says 5."
proves: [A7]
group: {nodes: [n202, n208, n214]}
record:
  epoch: 3
  claim: held n202 under 5
  instances:
  - db-0 on n202, epoch 5
pods:
  db-0: on n202, held, epoch 5, ready
