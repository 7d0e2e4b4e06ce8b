story: The group is on the node asked for and stays there, though it would go back by itself.
group: {nodes: [n202, n208, n214], failback: Automatic}
nodes:
  n202: online, up for 1h
record:
  epoch: 2
  claim: held n208
  instances:
  - db-0 on n208
pods:
  db-0: on n208, held, epoch 2, ready
relocations:
- maintenance to n208 for 30m
