story: "The record says that the claim is held, and not where."
group: {nodes: [n202, n208, n214]}
record:
  epoch: 3
  claim: held nowhere
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 3, ready
