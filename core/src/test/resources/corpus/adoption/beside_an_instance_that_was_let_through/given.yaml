story: "A stranger runs beside the instance of the claim: the instance goes on, the stranger is named."
proves: [A6]
group: {nodes: [n202, n208, n214]}
record:
  epoch: 3
  claim: held n202
  instances:
  - db-0 on n202
  - db-x on n208, found
pods:
  db-0: on n202, held, epoch 3, ready
  db-x: on n208, held, ready
