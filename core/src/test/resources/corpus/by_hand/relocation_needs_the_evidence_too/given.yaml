story: "The group is to start on n208 by request, and its old instance on n202 is in doubt: nothing is started."
proves: [I1]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: silent 25s, record down
record:
  epoch: 1
  claim: released n202 because Relocation
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready, deleted
relocations:
- maintenance to n208 for 30m
