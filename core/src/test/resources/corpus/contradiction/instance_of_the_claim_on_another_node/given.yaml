story: "The claim is for n202, and what was let through under it runs on n208: it has no right to be there and is stopped."
group: {nodes: [n202, n208, n214]}
record:
  epoch: 3
  claim: held n202
  instances:
  - db-0 on n208
pods:
  db-0: on n208, held, epoch 3, ready
