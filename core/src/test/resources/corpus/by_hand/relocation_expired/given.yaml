story: "The move was not possible in time: the request is over."
group: {nodes: [n202, n208, n214]}
nodes:
  n208: online, cordoned
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
relocations:
- maintenance to n208 for -5m
