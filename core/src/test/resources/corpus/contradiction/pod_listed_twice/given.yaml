story: "The record lists one pod twice: nobody knows which line is true."
group: {nodes: [n202, n208, n214]}
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
  - db-0 on n208
pods:
  db-0: on n202, held, epoch 1, ready
