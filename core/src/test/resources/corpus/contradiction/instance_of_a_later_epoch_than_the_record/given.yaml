story: "Somebody edited the epoch: the record says 2, its own instance was let through under 5."
proves: [A7]
group: {nodes: [n202, n208, n214]}
record:
  epoch: 2
  claim: held n202
  instances:
  - db-0 on n202, epoch 5
pods:
  db-0: on n202, held, ready
