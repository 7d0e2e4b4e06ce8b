story: "The application failed on the node asked for a while ago; who names it now has mended it."
group: {nodes: [n202, n208, n214]}
record:
  epoch: 2
  claim: held n202
  avoided:
  - n208 for 10m because 3 failures of main
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 2, ready
relocations:
- maintenance to n208 for 30m
