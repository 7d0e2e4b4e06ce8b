story: The node asked for is no owner of the group.
group: {nodes: [n202, n208, n214]}
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
relocations:
- maintenance to n999 for 30m
