story: "The application failed on the node asked for once more: the request does not send it there again."
group: {nodes: [n202, n208, n214]}
record:
  epoch: 4
  claim: held n202
  avoided:
  - n208 for 10m because 3 failures of main
  instances:
  - db-0 on n202
  history:
  - 3 to n208 10s ago
pods:
  db-0: on n202, held, epoch 4, ready
relocations:
- maintenance to n208 for 30m
